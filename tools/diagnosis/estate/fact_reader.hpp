// Walks and checks read facts through a FactReader, which records each doubt that it meets. A result depends
// on exactly those doubts, so nothing has to list the facts that other code reads.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "diagnosis/estate/estate.hpp"
#include "diagnosis/lookup.hpp"

namespace ssbroute::diagnosis {

class FactReader {
public:
    explicit FactReader(Estate const& estate) : estate_(estate) {}

    template <typename T>
    Fact<T> const& read(ServerId server, Fact<T> EndpointFacts::*fact) {
        return recorded(estate_.server(server).endpoint().*fact);
    }
    template <typename T>
    Fact<T> const& read(Site const& site, Fact<T> DatabaseFacts::*fact) {
        return recorded(estate_.server(site.server).facts(site.database).*fact);
    }
    template <typename T>
    Fact<T> const& read(Site const& site, ServiceName const& service, Fact<T> ServiceFacts::*fact) {
        return recorded(estate_.server(site.server).facts(site.database, service).*fact);
    }
    /// The instance has the object itself. Returns whether it is in doubt.
    bool read(Site const& site, Object object, std::string_view name = any_name) {
        return record(estate_.server(site.server).facts(site.database).doubts.find(object, name));
    }
    /// For a doubt that no single fact holds. Returns false for null.
    bool record(Doubt const* doubt) {
        if (doubt != nullptr) add_once(doubts_, *doubt);
        return doubt != nullptr;
    }

    /// The doubts since the last call, in the order of reading.
    std::vector<Doubt> take() { return std::exchange(doubts_, {}); }

private:
    template <typename T>
    Fact<T> const& recorded(Fact<T> const& fact) {
        record(fact.doubt());
        return fact;
    }

    Estate const& estate_;
    std::vector<Doubt> doubts_;
};

}  // namespace ssbroute::diagnosis
