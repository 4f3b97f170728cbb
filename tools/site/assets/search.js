// The theme reads this hook. Its search splits MATCH-3 at the hyphen and extends the last word, so that 3 also finds C-30.
// An id is therefore looked up as two exact words of a title, followed by a harmless last word.
globalThis.__search = {
    transform(query) {
        const id = /^\s*([a-z]+)-(\d+)\s*$/iu.exec(query);
        if (id) return `+title:${id[1]} +title:${id[2]} ${id[1]}`;
        return query.replace(/["*+\-:^~]/gu, ' ').trim();
    },
};
