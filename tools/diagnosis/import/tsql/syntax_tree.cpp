// Runs the grammars. This file compiles slowly, so it includes nothing else of the importer.
#include "diagnosis/import/tsql/syntax_tree.hpp"

#include <cassert>
#include <type_traits>

#include "diagnosis/import/tsql/grammar.hpp"
#include "diagnosis/import/tsql/outline_grammar.hpp"

namespace ssbroute::formats::tsql {
namespace {

/// What a rule that must match says is expected; the first thing in a node, if the node itself says nothing.
template <typename Rule>
struct Expectation {
    static constexpr std::string_view text = Rule::expected;
};
template <Kind K, typename First, typename... Rules>
struct Expectation<node<K, First, Rules...>> : Expectation<First> {};

template <typename Rule>
concept has_kind = requires {
    Rule::kind;
};
template <typename Rule>
concept complains = requires {
    Rule::complaint;
};
template <typename Rule>
concept swallows_the_rest = requires {
    Rule::swallows_the_rest;
};

/// Keeps the tree: nodes of rules that match, none of those that do not. Every rule that fails goes back to
/// where it began, so that errors are told there; the rules in it do not have to.
template <typename Rule>
struct control : pegtl::normal<Rule> {
    template <pegtl::apply_mode A, pegtl::rewind_mode, template <typename...> class Action,
              template <typename...> class Control, typename Input>
    static bool match(Input& in, SyntaxTree& tree) {
        auto const* const begin = in.current();
        auto const size = tree.size();
        if constexpr (has_kind<Rule>) tree.open(Rule::kind, begin);
        if (!pegtl::normal<Rule>::template match<A, pegtl::rewind_mode::dontcare, Action, Control>(in,
                                                                                                   tree)) {
            tree.cut(size);
            in.iterator() = begin;
            return false;
        }
        if constexpr (has_kind<Rule>) tree.close(size, in.current());
        if constexpr (std::is_same_v<Rule, lost_code>) tree.record_lost_code(begin);
        if constexpr (std::is_same_v<Rule, late_definition>) tree.late_definition = tree.offset(begin);
        return true;
    }

    template <typename Input>
    [[noreturn]] static void raise(Input const& in, SyntaxTree& tree) {
        if constexpr (swallows_the_rest<Rule>) {
            tree.swallowed = true;
            throw Malformed{in.current(), SyntaxError::Text::all, Rule::complaint, in.end()};
        } else if constexpr (complains<Rule>) {
            throw Malformed{in.current(), SyntaxError::Text::all, Rule::complaint, in.current()};
        } else {
            throw Malformed{in.current(), SyntaxError::Text::what_was_expected, Expectation<Rule>::text,
                            in.current()};
        }
    }
};

using Input = pegtl::memory_input<pegtl::tracking_mode::lazy, pegtl::eol::lf, char const*>;

template <typename Rule>
void match_all(SyntaxTree& tree) {
    Input in(tree.text().data(), tree.text().size(), "");
    [[maybe_unused]] bool const is_read =
        pegtl::parse<Rule, pegtl::nothing, control, pegtl::apply_mode::nothing>(in, tree);
    assert(is_read);
}

template <typename Rule>
SyntaxTree statement_tree(std::string_view text, std::size_t most) {
    SyntaxTree tree(text, most);
    try {
        match_all<Rule>(tree);
    } catch (Malformed const& error) {
        auto const offset = tree.offset(error.at);
        tree.errors.push_back({offset, offset, error.says, error.text});
    } catch (NestedTooDeep const& error) {
        auto const offset = tree.offset(error.at);
        tree.errors.push_back({offset, offset, SyntaxError::Text::all,
                               "statements are nested more than 64 deep: the rest of the batch is not read"});
        std::uint32_t read = 0;
        for (auto const& node : tree.roots()) read = node.end;
        tree.open(Kind::malformed, text.data() + read);
        tree.close(tree.size() - 1, text.data() + text.size());
    }
    return tree;
}

// An outline ends before a string, a comment or a parenthesis that is not closed.
template <typename Rule>
SyntaxTree outline_tree(std::string_view text, std::size_t most) {
    while (true) {
        SyntaxTree tree(text, most);
        try {
            match_all<Rule>(tree);
            return tree;
        } catch (Malformed const& error) {
            text = text.substr(0, tree.offset(error.at));
        }
    }
}

}  // namespace

SyntaxTree syntax_tree(std::string_view text, Syntax syntax, std::size_t most) {
    switch (syntax) {
        case Syntax::batch: return statement_tree<batch>(text, most);
        case Syntax::procedure: return statement_tree<procedure>(text, most);
        case Syntax::outline: return outline_tree<outline>(text, most);
        case Syntax::unknown_pieces: return outline_tree<unknown_pieces>(text, most);
        case Syntax::pieces: return outline_tree<pieces>(text, most);
        case Syntax::object_name: break;
    }
    return outline_tree<object_name>(text, most);
}

}  // namespace ssbroute::formats::tsql
