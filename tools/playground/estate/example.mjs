// The guide's three servers. The page shows them until the user adds files.
import edge from '../../../docs/guide/edge.sql';
import parts from '../../../docs/guide/parts.sql';
import sales from '../../../docs/guide/sales-by-edge.sql';

export const exampleFiles = [
    { name: 'sales-by-edge.sql', server: 'sales.example', content: sales, isExample: true },
    { name: 'edge.sql', server: 'edge.example', content: edge, isExample: true },
    { name: 'parts.sql', server: 'parts.example', content: parts, isExample: true },
];
