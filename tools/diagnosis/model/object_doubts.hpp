// An Instance holds the routes, services and identifier of a database. This table has the doubts about them.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "diagnosis/model/doubt.hpp"

namespace ssbroute {

/// Keyed by names as the Instance spells them.
template <typename T>
using ByName = std::map<std::string, T, std::less<>>;

/// A wildcard key. No object has an empty name.
inline constexpr std::string_view any_name;
/// In a map keyed by service, the key of the routes that have no service name.
inline constexpr std::string_view catch_all;
/// The key of the default route under Object::route.
inline constexpr std::string_view default_route_key = "autocreatedlocal";

enum class Object : std::uint8_t {
    identifier,  ///< has no name
    service,     ///< whether it exists; with `any_name`, the database may have unlisted services
    route,       ///< by lowercase name; with `any_name`, any route may have changed
    routing,     ///< the routes for one service, or `catch_all`
};

/// An object has at most one doubt that affects results, which a lookup without a reason finds. It can also
/// have one for each reason that is only listed.
class ObjectDoubts {
public:
    static constexpr auto affects_results = DoubtReason::statement_not_evaluated;

    [[nodiscard]] ByName<Doubt> const& of(Object object, DoubtReason reason = affects_results) const {
        static ByName<Doubt> const none;
        auto const found = doubts_.find({object, reason});
        return found == doubts_.end() ? none : found->second;
    }
    /// Null if there is none.
    [[nodiscard]] Doubt const* find(Object object, std::string_view name = any_name,
                                    DoubtReason reason = affects_results) const {
        auto const& named = of(object, reason);
        auto const found = named.find(name);
        return found == named.end() ? nullptr : &found->second;
    }
    [[nodiscard]] bool has(Object object, std::string_view name = any_name,
                           DoubtReason reason = affects_results) const {
        return find(object, name, reason) != nullptr;
    }

    /// The first doubt that affects results stays. One that is only listed replaces an earlier one.
    void add(Object object, std::string_view name, Doubt const& doubt) {
        if (doubt.effect() == Effect::listed)
            doubts_[{object, doubt.reason}][std::string(name)] = doubt;
        else
            doubts_[{object, affects_results}].emplace(name, doubt);
    }
    void erase(Object object, std::string_view name = any_name, DoubtReason reason = affects_results) {
        auto const named = doubts_.find({object, reason});
        if (named != doubts_.end() && named->second.erase(std::string(name)) > 0 && named->second.empty())
            doubts_.erase(named);
    }
    /// Forgets the doubts about all objects of one type, whatever their reasons are.
    void clear(Object object) {
        std::erase_if(doubts_, [&](auto const& one) { return one.first.first == object; });
    }

    friend bool operator==(ObjectDoubts const&, ObjectDoubts const&) = default;

private:
    std::map<std::pair<Object, DoubtReason>, ByName<Doubt>> doubts_;
};

}  // namespace ssbroute
