"""Finds the mutants of the rules' C++ code, on the compiler's own syntax tree.

A mutant is a small change of meaning: a rule skipped, a condition negated, a comparison shifted, a call dropped, a constant or
an enumerator exchanged, a filter skipped, a column of a key ignored. All mutants of a file are written into one copy of it, each
behind a question `ssbroute_mutant(N)`, so that one build holds them all and an environment variable chooses one.

A function belongs to a rule if its comment states the rule, or begins with "Part of" and the rule's id.
"""
import dataclasses
import pathlib
import re

import clang.cindex
from clang.cindex import CursorKind as Kind

OPERATORS = {
    "==": ["!="],
    "!=": ["=="],
    "<": ["<=", ">"],
    "<=": ["<", ">="],
    ">": [">=", "<"],
    ">=": [">", "<="],
    "&&": ["||"],
    "||": ["&&"],
    "+": ["-"],
    "-": ["+"],
    "*": ["/"],
    "/": ["*"],
    "%": ["/"],
}
FUNCTIONS = {
    Kind.FUNCTION_DECL,
    Kind.CXX_METHOD,
    Kind.CONSTRUCTOR,
    Kind.CONVERSION_FUNCTION,
    Kind.FUNCTION_TEMPLATE,
    Kind.DESTRUCTOR,
}
# What must stay a constant for the compiler, or decides nothing.
LEFT_ALONE = {Kind.STATIC_ASSERT, Kind.TEMPLATE_TYPE_PARAMETER, Kind.TEMPLATE_NON_TYPE_PARAMETER, Kind.PARM_DECL}
# The list operations of routing::Decision that remove routes.
FILTERS = {"filter", "unique_by"}


@dataclasses.dataclass
class Mutant:
    """One change: `begin` to `end` of the file (bytes) becomes `text`; a statement becomes nothing."""

    file: str
    line: int
    begin: int
    end: int
    operator: str
    original: str
    text: str
    function: str
    rules: tuple
    number: int = 0

    def key(self):
        """What a list of equivalent mutants names it by: stable while the code around it moves."""
        return (self.file, self.function, self.operator, self.original, self.text)


class File:
    """The mutants of one source file."""

    def __init__(self, root, name, rule_ids, arguments):
        self.name = name
        self.source = (root / name).read_bytes()
        self.lines = self.source.decode().splitlines()
        self.rule_ids = rule_ids
        self.mutants = []
        unit = clang.cindex.Index.create().parse(str(root / name), args=arguments)
        # Clang omits the code that it cannot parse from the tree, which would silently lose mutants.
        if errors := [one for one in unit.diagnostics if one.severity >= one.Error]:
            raise ValueError(f"{name} does not compile on its own: {errors[0]}")
        for cursor in unit.cursor.get_children():
            if cursor.location.file and cursor.location.file.name == str(root / name):
                self._outside(cursor)

    def _outside(self, cursor):
        """Declarations: functions are looked for."""
        if cursor.kind in FUNCTIONS:
            self.function = cursor.spelling
            stated = self._rules_above(cursor.extent.start.line, r"//+ {}\. ")
            self.rules = stated or self._rules_above(cursor.extent.start.line, r"// Part of {}\.")
            for child in cursor.get_children():
                if child.kind == Kind.COMPOUND_STMT:
                    if stated:
                        self._skip(cursor, child)
                    self._inside(child, parent=cursor)
            return
        for child in cursor.get_children():
            self._outside(child)

    def _skip(self, function: clang.cindex.Cursor, body: clang.cindex.Cursor) -> None:
        """The function of a rule returns at once, with an empty result."""
        result = function.result_type.spelling
        if not result.endswith("&"):
            brace = body.extent.start.offset
            self._add(body, "skipped", "return;" if result == "void" else "return {};", brace, brace + 1)

    def _rules_above(self, line, pattern):
        """The rules whose ids match `pattern` in the comment above a line."""
        found = []
        at = line - 2
        while at >= 0 and self.lines[at].lstrip().startswith("//"):
            found += [rule for rule in self.rule_ids if re.search(pattern.format(rule), self.lines[at])]
            at -= 1
        return tuple(sorted(found))

    def _rules_here(self, line):
        """Inside a function without a rule above it: the rule that the line calls, or else the last one named in a comment."""
        if self.rules:
            return self.rules
        if called := tuple(rule for rule in self.rule_ids if f"{rule.lower().replace('-', '_')}(" in self.lines[line - 1]):
            return called
        for at in range(line - 1, -1, -1):
            if self.lines[at] and not self.lines[at].startswith(" "):
                return ()
            found = [rule for rule in self.rule_ids if re.search(rf"//.* {rule}\b", self.lines[at])]
            if found:
                return tuple(found)
        return ()

    def _text(self, cursor):
        return self.source[cursor.extent.start.offset : cursor.extent.end.offset].decode()

    def _add(self, cursor, operator, text, begin=None, end=None):
        begin = cursor.extent.start.offset if begin is None else begin
        end = cursor.extent.end.offset if end is None else end
        original = " ".join(self.source[begin:end].decode().split())
        line = cursor.extent.start.line
        if rules := self._rules_here(line):
            self.mutants.append(Mutant(self.name, line, begin, end, operator, original, text, self.function, rules))

    def _inside(self, cursor, parent):
        """Statements and expressions of a function."""
        text = self._text(cursor)
        if cursor.kind in LEFT_ALONE or "assert(" in text.split("\n")[0]:
            return
        if cursor.kind == Kind.VAR_DECL and "constexpr" in text.split("=")[0]:
            return
        self._condition(cursor)
        self._operator(cursor)
        self._constant(cursor)
        self._list_operation(cursor)
        self._statement(cursor, parent)
        children = list(cursor.get_children())
        if cursor.kind == Kind.CASE_STMT:
            children = children[1:]
        for child in children:
            self._inside(child, cursor)

    def _condition(self, cursor):
        """if, ?:, while, for: the condition negated."""
        children = list(cursor.get_children())
        if cursor.kind == Kind.CONDITIONAL_OPERATOR:
            condition = children[0]
        elif cursor.kind in (Kind.IF_STMT, Kind.WHILE_STMT):
            # The condition stands before the body; what may stand before it are declarations.
            expressions = [c for c in children[:-1] if c.kind.is_expression()]
            has_declared_condition = not expressions or any(
                c.kind == Kind.VAR_DECL and c.location.offset == expressions[0].extent.start.offset for c in children)
            if has_declared_condition:
                return
            condition = expressions[0]
        else:
            return
        self._add(condition, "negated condition", f"!({self._text(condition)})")

    def _operator(self, cursor):
        """A binary operator exchanged."""
        is_call = cursor.kind == Kind.CALL_EXPR and cursor.spelling.startswith("operator")
        if cursor.kind != Kind.BINARY_OPERATOR and not is_call:
            return
        children = list(cursor.get_children())
        operands = [children[0], children[-1]]
        if len(children) < 2 or operands[0].extent.end.offset > operands[1].extent.start.offset:
            return
        between = self.source[operands[0].extent.end.offset : operands[1].extent.start.offset].decode().strip()
        # Strings cannot be subtracted, and each mutant that does not compile costs a rebuild.
        if between == "+" and '"' in self._text(cursor):
            return
        for other in OPERATORS.get(between, []):
            text = f"{self._text(operands[0])} {other} {self._text(operands[1])}"
            self._add(cursor, f"{between} to {other}", text)

    def _constant(self, cursor):
        """A number, a truth value or an enumerator exchanged."""
        text = self._text(cursor)
        if cursor.kind == Kind.CXX_BOOL_LITERAL_EXPR:
            self._add(cursor, "constant", "false" if text == "true" else "true")
        elif cursor.kind == Kind.INTEGER_LITERAL and re.fullmatch(r"\d+U?", text):
            self._add(cursor, "constant", f"{int(text.rstrip('U')) + 1}" + ("U" if text.endswith("U") else ""))
        elif cursor.kind == Kind.DECL_REF_EXPR and cursor.referenced and cursor.referenced.kind == Kind.ENUM_CONSTANT_DECL:
            enumerators = [c.spelling for c in cursor.referenced.semantic_parent.get_children()]
            at = enumerators.index(cursor.referenced.spelling)
            other = enumerators[(at + 1) % len(enumerators)]
            if other != cursor.referenced.spelling and text.endswith(cursor.referenced.spelling):
                self._add(cursor, "enumerator", text[: -len(cursor.referenced.spelling)] + other)

    def _list_operation(self, cursor: clang.cindex.Cursor) -> None:
        """A filter keeps every route, or a key ignores one column of a route."""
        if cursor.kind != Kind.CALL_EXPR:
            return
        if cursor.spelling in FILTERS:
            routes, *_ = cursor.get_arguments()
            self._add(cursor, "skipped filter", self._text(routes))
        elif cursor.spelling == "tie":
            for column in cursor.get_arguments():
                if self._text(column).startswith("route."):
                    self._add(column, "ignored column", f"::ssbroute_first({self._text(column)})")

    def _statement(self, cursor, parent):
        """A call or an assignment dropped."""
        is_body = parent.kind == Kind.COMPOUND_STMT
        is_branch = parent.kind in (Kind.IF_STMT, Kind.FOR_STMT, Kind.CXX_FOR_RANGE_STMT, Kind.WHILE_STMT) and (
            list(parent.get_children())[-1] == cursor
        )
        droppable = cursor.kind in (
            Kind.CALL_EXPR,
            Kind.UNARY_OPERATOR,
            Kind.COMPOUND_ASSIGNMENT_OPERATOR,
            Kind.BREAK_STMT,
            Kind.CONTINUE_STMT,
        ) or (cursor.kind == Kind.BINARY_OPERATOR and " = " in self._text(cursor))
        if (is_body or is_branch) and droppable:
            self._add(cursor, "dropped", "")

    def rewritten(self, disabled):
        """The file with its mutants in it, but for the `disabled` ones."""
        active = [m for m in self.mutants if m.number not in disabled]
        return _apply(self.source, active, 0, len(self.source))


def _apply(source, mutants, begin, end):
    """The source from `begin` to `end` with the mutants that lie within, the outer ones around the inner."""
    result, at = "", begin
    inside = sorted((m for m in mutants if begin <= m.begin and m.end <= end), key=lambda m: (m.begin, -m.end))
    while inside:
        outer = inside[0]
        same = [m for m in inside if (m.begin, m.end) == (outer.begin, outer.end)]
        within = [m for m in inside if m not in same and m.begin >= outer.begin and m.end <= outer.end]
        inside = [m for m in inside if m not in same and m not in within]
        result += source[at : outer.begin].decode()
        text = _apply(source, within, outer.begin, outer.end)
        for mutant in same:
            if mutant.operator == "dropped":
                text = f"if (!::ssbroute_mutant({mutant.number})) {text}"
            elif mutant.operator == "skipped":
                text += f" if (::ssbroute_mutant({mutant.number})) {mutant.text}"
            elif mutant.operator == "negated condition":
                text = f"(::ssbroute_mutant({mutant.number}) ? ({mutant.text}) : static_cast<bool>({text}))"
            else:
                text = f"(::ssbroute_mutant({mutant.number}) ? ({mutant.text}) : ({text}))"
        result += text
        at = outer.end
    return result + source[at:end].decode()


def rule_ids(root: pathlib.Path) -> list[str]:
    tables = ("src/routing/rule.hpp", "src/routing/route_definition.cpp", "src/delivery/rules/rule_over_time.hpp")
    return sorted({id for table in tables for id in re.findall(r'"([A-Z]+-\d+)"', (root / table).read_text())})


def find(root, folders, arguments):
    """The files below `folders` that have mutants, numbered through from 1."""
    ids = rule_ids(root)
    files, number = [], 0
    for folder in folders:
        for path in sorted((root / folder).rglob("*.[ch]pp")):
            if path.name.endswith("_test.cpp") or not re.search(r"// (Part of )?[A-Z]+-\d+\. ", path.read_text()):
                continue
            file = File(root, str(path.relative_to(root)), ids, arguments)
            for mutant in file.mutants:
                number += 1
                mutant.number = number
            files.append(file)
    return files
