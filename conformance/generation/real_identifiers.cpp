// The broker identifiers in the value catalog.
#include <cstddef>

#include "conformance/generation/real_values.hpp"

namespace ssbroute::generation {
namespace {

constexpr auto ordinary_guid = "6f9619ff-8b86-4011-b42d-00c04fc964e1";

// Another GUID for each digit from `first` to the end of its group.
CatalogEntry differing_in_group(std::string const& id, std::size_t first) {
    std::string const guid = ordinary_guid;
    CatalogEntry entry{id, {guid}};
    for (auto i = first; i < guid.size() && guid[i] != '-'; ++i) {
        auto other = guid;
        other[i] = guid[i] == 'a' ? 'b' : 'a';
        (i == first ? entry.values : entry.decoys).push_back(other);
    }
    return entry;
}

}  // namespace

ValueCatalog const& similar_guids() {
    static ValueCatalog const catalog = {
        differing_in_group("group-1", 0),
        differing_in_group("group-2", 9),
        differing_in_group("group-3", 14),
        differing_in_group("group-4", 19),
        differing_in_group("group-5", 24),
        {"all-zeros", {"00000000-0000-0000-0000-000000000000", ordinary_guid}},
        {"all-ones", {"ffffffff-ffff-ffff-ffff-ffffffffffff", "ffffffff-ffff-ffff-ffff-fffffffffffe"}},
        {"sign-bits", {"80000000-8000-8000-8000-800000000000", "00000000-0000-0000-0000-800000000000"}},
        {"sequential", {"b4e0a7c2-5d31-11f1-9c6a-00155d012a07", "b4e0a7c3-5d31-11f1-9c6a-00155d012a07"}},
        {"unusual-version", {"019ecb2a-7c40-7a11-c3f2-5be1d04a9c77", "019ecb2a-7c40-ea11-13f2-5be1d04a9c77"}},
        {"decimal-digits", {"12345678-1234-1234-1234-123456789012", "12345678-1234-1234-1234-123456789013"}},
        {"exponent", {"0e123456-1e10-4000-8000-000000000000", "0e654321-10e9-4000-8000-000000000000"}},
        // .NET and SQL Server store the first three groups in little-endian order.
        {"byte-order", {"00112233-4455-6677-8899-aabbccddeeff", "33221100-5544-7766-8899-aabbccddeeff"}},
        // Hashes that combine the halves or the words by XOR cannot tell these apart.
        {"swapped-halves", {"00112233-4455-6677-8899-aabbccddeeff", "8899aabb-ccdd-eeff-0011-223344556677"}},
        {"leading-zeros", {"0000000a-0bcd-4000-8000-000000000001", "000000ab-00cd-4000-8000-000000000001"}},
    };
    return catalog;
}

ValueCatalog const& similar_identifier_texts() {
    std::string const guid = ordinary_guid;
    static ValueCatalog const catalog = {
        {"no-hyphens", {"6f9619ff8b864011b42d00c04fc964e1", guid}},
        {"parentheses", {"(" + guid + ")", guid}},
        {"urn", {"urn:uuid:" + guid, guid}},
        {"unpaired-braces", {"{" + guid, guid}, {guid + "}", "{{" + guid + "}}"}},
        {"padded", {guid + " ", guid}, {" " + guid, guid + "\n"}},
        {"extra-digit", {guid + "0", guid}, {guid.substr(0, guid.size() - 1)}},
        {"short-group", {"6f9619ff-8b86-4011-b42d-c04fc964e1", guid}},
        {"not-hexadecimal", {"6g9619ff-8b86-4011-b42d-00c04fc964e1", "6G9619FF-8B86-4011-B42D-00C04FC964E1"}},
        {"text", {"broker-a", "BROKER-A"}, {"{broker-a}", "broker-b"}},
        {"keyword", {"CURRENT DATABASE", "null", "*", "0"}},
        {"prototype", {"constructor", "__proto__"}},
        {"length-128", {std::string(127, 'x') + "1", std::string(127, 'x') + "2"}},
    };
    return catalog;
}

ValueCatalog const& guid_spellings() {
    static ValueCatalog const catalog = {
        {"upper-case", {"6F9619FF-8B86-4011-B42D-00C04FC964E1", ordinary_guid}},
        {"mixed-case", {"AbCdEfaB-cDeF-4aBc-bDeF-aBcDeFAbCdEf", "aBcDeFAb-CdEf-4AbC-BdEf-AbCdEfaBcDeF"}},
        {"braces", {"{6f9619ff-8b86-4011-b42d-00c04fc964e1}", ordinary_guid}},
        {"case-in-braces",
         {"{6F9619FF-8B86-4011-B42D-00C04FC964E1}", "{6f9619ff-8b86-4011-b42d-00c04fc964e1}"}},
        {"case-of-version-0",
         {"ABCDEF01-2345-0789-0BCD-EF0123456789", "abcdef01-2345-0789-0bcd-ef0123456789"}},
        {"zeros-in-braces",
         {"{00000000-0000-0000-0000-000000000000}", "00000000-0000-0000-0000-000000000000"}},
    };
    return catalog;
}

}  // namespace ssbroute::generation
