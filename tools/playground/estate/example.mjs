// The guide's three servers. The page shows them until the user adds files.
import edge from '../../../docs/guide/edge.sql';
import parts from '../../../docs/guide/parts.sql';
import sales from '../../../docs/guide/sales-by-edge.sql';
import { emptyEstate } from './state.mjs';

export const exampleEstate = {
    ...emptyEstate,
    files: [
        { name: 'sales-by-edge.sql', server: 'sales.example', content: sales },
        { name: 'edge.sql', server: 'edge.example', content: edge },
        { name: 'parts.sql', server: 'parts.example', content: parts },
    ],
    isExample: true,
};
