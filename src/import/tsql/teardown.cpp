#include "import/tsql/teardown.hpp"

#include <algorithm>
#include <cstdint>
#include <variant>

#include "model/ascii.hpp"
#include "model/match.hpp"

namespace ssbroute::formats {
namespace {

// A compound statement has the greatest role of its parts.
enum class Role : std::uint8_t { neutral, removes, builds };

Role removes_unless(bool builds) { return builds ? Role::builds : Role::removes; }

struct RoleFinder {
    std::set<std::string> dropped_databases = {};

    Role of(std::vector<Statement> const& statements) {
        auto role = Role::neutral;
        for (auto const& statement : statements) role = std::max(role, std::visit(*this, statement.what));
        return role;
    }

    Role operator()(DropDatabase const& one) {
        dropped_databases.insert(ascii::lower(one.database.text));
        return Role::removes;
    }
    Role operator()(DropRoute const&) const { return Role::removes; }
    Role operator()(DropService const&) const { return Role::removes; }
    Role operator()(DropEndpoint const&) const { return Role::removes; }
    Role operator()(AlterDatabase const& one) const {
        bool const enables = !one.settings.empty() && one.settings.back().setting != BrokerSetting::disable;
        return removes_unless(enables || one.is_trustworthy.value_or(false));
    }
    Role operator()(Setting const& one) const {
        if (auto const* mode = std::get_if<Setting::Mode>(&one.what))
            return mode->applies ? Role::removes : Role::neutral;
        return removes_unless(
            std::visit(Match{[](Setting::Queue const& queue) { return queue.is_enabled.value_or(false); },
                             [](Setting::MasterKey const& master_key) { return master_key.exists; },
                             [](Setting::Binding const& binding) { return binding.service.has_value(); },
                             [](auto const&) { return true; }},
                       one.what));
    }
    Role operator()(UseDatabase const&) const { return Role::neutral; }
    Role operator()(Assignment const&) const { return Role::neutral; }
    Role operator()(ProcedureCall const&) const { return Role::neutral; }
    Role operator()(Jump const&) const { return Role::neutral; }
    Role operator()(Block const& one) { return of(one.statements); }
    Role operator()(Try const& one) { return of(one.statements); }
    Role operator()(While const& one) { return of(one.body); }
    Role operator()(If const& one) {
        auto role = of(one.otherwise);
        for (auto const& branch : one.branches) role = std::max(role, of(branch.statements));
        return role;
    }
    template <typename Other>
    Role operator()(Other const&) const {
        return Role::builds;
    }
};

}  // namespace

Teardown closing_teardown(std::vector<Parsed> const& batches) {
    Teardown teardown;
    // NOLINTNEXTLINE(modernize-loop-convert): Emscripten has no std::views::reverse.
    for (auto batch = batches.rbegin(); batch != batches.rend(); ++batch) {
        if (batch->rejected_at) continue;
        for (auto one = batch->statements.rbegin(); one != batch->statements.rend(); ++one) {
            RoleFinder finder;
            auto const role = std::visit(finder, one->what);
            if (role == Role::builds) return teardown;
            if (role == Role::removes) teardown.start = &*one;
            teardown.databases.merge(finder.dropped_databases);
        }
    }
    return teardown;
}

}  // namespace ssbroute::formats
