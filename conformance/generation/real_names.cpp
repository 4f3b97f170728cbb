// The names of services, databases and routes in the value catalog.
#include <cstddef>
#include <string_view>

#include "conformance/generation/real_values.hpp"

namespace ssbroute::generation {
namespace {

std::string repeated(std::string_view text, std::size_t count) {
    std::string result;
    for (std::size_t i = 0; i < count; ++i) result += text;
    return result;
}

ValueCatalog unicode_names() {
    return {
        // Case folding.
        {"initial-case", {"invoice", "Invoice"}},
        {"latin-case", {"Übergabe", "übergabe"}},
        {"cyrillic-case", {"Заказы", "заказы"}},
        {"final-sigma", {"οδος", "οδοσ"}, {"ΟΔΟΣ"}},
        {"sharp-s", {"Straße", "Strasse"}},
        {"turkish-i", {"İzmir", "Izmir"}, {"ızmir"}},
        // Normalization and collations.
        {"combining-accent", {"Cafe\u0301", "Caf\u00E9"}},
        {"combining-order", {"Vie\u0302\u0323t", "Vie\u0323\u0302t"}},
        {"hangul-jamo", {"\u110C\u116E\u1106\u116E\u11AB", "\uC8FC\uBB38"}},
        {"accents", {"Résumé", "Resume"}, {"Rèsumè"}},
        {"ligature", {"Pro\uFB01le", "Profile"}},
        {"full-width", {"ＯＲＤＥＲ１", "ORDER1"}},
        {"other-digits", {"Shard\u0663", "Shard3"}, {"Shard³"}},
        {"kana", {"ちゅうもん", "チュウモン"}},
        {"homoglyph", {"P\u0430yment", "Payment"}},
        {"sort-order",
         {"apple", "Banana", "_cherry", "\uFF21"},
         {"éclair", "Zebra", "10", "9", "🍇", "🍈", "🍉"}},
        // Conversion to a narrower encoding.
        {"chinese", {"订单服务", "库存服务"}, {"訂單服務", "????"}},
        {"arabic", {"\u0637\u0644\u0628", "\u062F\u0641\u0639"}},
        {"non-ascii-suffix", {"Invoice订单", "Invoice"}},
        {"low-byte", {"Ship\u0141", "ShipA"}},
        {"mojibake", {"Café", "CafÃ©"}, {"Caf?", "Caf\uFFFD"}},
        {"emoji", {"Ship🚚", "Ship"}, {"Ship🚛"}},
        {"supplementary", {"\U00020BB7田", "\U00021BB7田"}, {"\u0BB7田"}},
        // Characters that are trimmed or ignored.
        {"variation-selector", {"Mail\u2709\uFE0F", "Mail\u2709"}},
        {"zero-width", {"In\u200Bvoice", "Invoice"}, {"In\u00ADvoice"}},
        {"byte-order-mark", {"\uFEFFInvoice", "Invoice"}},
        {"no-break-space", {"Sales\u00A0EU", "Sales EU"}, {"Sales EU\u00A0"}},
    };
}

ValueCatalog names_with_punctuation() {
    return {
        {"leading-space", {" Invoice", "Invoice"}},
        {"trailing-space", {"Invoice ", "Invoice"}},
        {"inner-space", {"Sales  EU", "Sales EU"}, {"SalesEU", "Sales US", "Sales"}},
        {"tab", {"Sales\tEU", "Sales EU"}},
        {"line-break", {"Invoice\n", "Invoice"}, {"Invoice\r\n"}},
        {"hyphen", {"co-op", "coop"}, {"co_op", "co\u2013op"}},
        // Quoting and escaping.
        {"apostrophe", {"O'Hare", "O''Hare"}, {"OHare", "O\u2019Hare"}},
        {"quoted", {"\"Invoice\"", "Invoice"}, {"'Invoice'", "N'Invoice'", "`Invoice`"}},
        {"bracketed", {"[Invoice]", "Invoice"}, {"{Invoice}", "(Invoice)", "dbo.Invoice"}},
        {"closing-bracket", {"Invoice]2", "Invoice]]2"}},
        {"backslash", {"CORP\\new\\", "CORP/new/"}, {"CORP\\\\new\\\\", "CORP\new\\", "CORPnew"}},
        {"json-escape", {"\\u0041pi", "Api"}},
        {"markup", {"R&D <eu>", "R&amp;D &lt;eu&gt;"}},
        {"comment", {"Invoice--old", "Invoice/*old*/"}, {"Invoice"}},
        {"placeholder", {"Invoice%s{0}$1$&", "Invoice$(env)"}, {"Invoice"}},
        // Patterns of LIKE, globs and regular expressions.
        {"percent", {"Invoice%", "Invoices"}},
        {"underscore", {"Invoice_1", "Invoice-1"}},
        {"character-class", {"Invoice[12]", "Invoice1"}},
        {"glob", {"Invoice*", "Invoices"}, {"Invoice?"}},
        {"dot", {"Invoice.v1", "Invoice-v1"}},
        {"unbalanced-pattern", {"C++ (beta", "C (beta"}},
        {"wildcard", {"*", "%", "Invoice"}, {".*", "ANY"}},
        // Lists and keys that are joined into one string.
        {"list-separator", {"Invoice,Refund", "Refund"}, {"Invoice;Refund", "Invoice|Refund", "Invoice"}},
        {"key-separator",
         {"Invoice|eu", "Invoice:eu", "Invoice"},
         {"Invoice#eu", "Invoice@eu", "Invoice=eu"}},
        {"null-key",
         {"Invoice|", "Invoice"},
         {"Invoice:", "Invoice|null", "Invoice|*", "Invoicenull", "InvoiceNone"}},
    };
}

ValueCatalog names_like_urls() {
    return {
        {"url-host-case", {"//Contoso.example/Invoice", "//contoso.example/Invoice"}},
        {"url-case",
         {"http://Contoso.example/Invoice", "http://contoso.example/Invoice"},
         {"HTTP://contoso.example/Invoice"}},
        {"url-scheme",
         {"https://contoso.example/Invoice", "//contoso.example/Invoice"},
         {"http://contoso.example/Invoice", "contoso.example/Invoice", "/contoso.example/Invoice"}},
        {"url-trailing-slash", {"//contoso.example/Invoice/", "//contoso.example/Invoice"}},
        {"url-empty-path", {"http://contoso.example", "http://contoso.example/"}},
        {"url-double-slash", {"//contoso.example/eu//Invoice", "//contoso.example/eu/Invoice"}},
        {"url-dot-segment",
         {"http://contoso.example/eu/../Invoice", "http://contoso.example/Invoice"},
         {"http://contoso.example/./Invoice"}},
        {"url-encoded-space",
         {"http://contoso.example/Sales%20EU", "http://contoso.example/Sales EU"},
         {"http://contoso.example/Sales+EU"}},
        {"url-encoded-slash",
         {"//contoso.example/eu%2FInvoice", "//contoso.example/eu/Invoice"},
         {"//contoso.example/eu%2fInvoice"}},
        {"url-default-port", {"http://contoso.example:80/Invoice", "http://contoso.example/Invoice"}},
        {"url-query",
         {"http://contoso.example/Invoice?v=2", "http://contoso.example/Invoice"},
         {"http://contoso.example/Invoice?v=3"}},
        {"url-fragment", {"http://contoso.example/Invoice#v2", "http://contoso.example/Invoice"}},
        {"url-parent",
         {"//contoso.example/Invoice/v2", "//contoso.example/Invoice"},
         {"//contoso.example/Invoice/*", "//contoso.example/"}},
        {"url-host",
         {"//contoso.example/Invoice", "//fabrikam.example/Invoice"},
         {"//www.contoso.example/Invoice", "Invoice"}},
        {"urn", {"urn:contoso:invoice", "URN:contoso:invoice"}},
        {"address-spelling",
         {"TCP://SQL01:4022/Invoice", "tcp://sql01:4022/Invoice"},
         {"TCP://SQL01:04022/Invoice"}},
        {"address-path",
         {"TCP://sql01:4022/Invoice", "Invoice"},
         {"TCP://sql01:4022/Refund", "TCP://sql01:4022"}},
    };
}

ValueCatalog names_with_a_meaning() {
    return {
        {"prototype", {"constructor", "__proto__", "toString"}, {"hasOwnProperty", "length"}},
        {"null", {"null", "NULL", "undefined"}, {"None", "<nil>"}},
        {"falsy", {"0", "false"}, {"00", "NaN"}},
        {"number", {"007", "7"}, {"7.0", "7e0", "0x7"}},
        {"large-number", {"9007199254740993", "9007199254740992"}},
        {"padded-number", {"Shard01", "Shard1"}, {"Shard10"}},
        {"date", {"2026-06-15T12:00:00.000Z", "2026-06-15T12:00:00Z"}},
        {"guid", {"6F9619FF-8B86-4011-B42D-00C04FC964FF", "6f9619ff-8b86-4011-b42d-00c04fc964ff"}},
        {"keyword", {"LOCAL", "TRANSPORT", "msdb", "AutoCreatedLocal"}},
        {"like-dynamic-routing",
         {"SQL/ServiceBroker/BrokerConfiguration/v2", "sql/servicebroker/brokerconfiguration"},
         {"//contoso.example/SQL/ServiceBroker/BrokerConfiguration", "BrokerConfiguration",
          "SQL/ServiceBroker/Invoice"}},
    };
}

// sys.services holds 128 UTF-16 code units, and sys.routes 256.
ValueCatalog names_of_extreme_length() {
    auto const url = [](std::size_t length) { return "//contoso.example/" + repeated("x", length - 18); };
    return {
        {"one-character", {"a", "b"}},
        {"length-128", {url(127) + "1", url(127) + "2"}},
        {"length-256", {url(255) + "1", url(255)}, {url(255) + "2"}},
        {"length-256-middle", {url(129) + "1" + url(126), url(129) + "2" + url(126)}},
        {"length-256-start", {"1" + url(255), "2" + url(255)}},
        {"length-128-chinese", {repeated("订", 127) + "一", repeated("订", 127) + "二"}},
        {"length-256-accents", {repeated("é", 255) + "1", repeated("é", 255) + "2"}},
    };
}

// The names of an entry have the same hash.
ValueCatalog colliding_names() {
    return {
        {"hash-31", {"InvoiceAa", "InvoiceBB"}},   {"hash-33", {"InvoiceAz", "InvoiceBY"}},
        {"hash-fnv-1a", {"costarring", "liquid"}}, {"hash-fnv-1", {"creamwove", "quists"}},
        {"hash-crc-32", {"plumless", "buckeroo"}}, {"hash-sum", {"Shard12", "Shard21"}},
    };
}

}  // namespace

ValueCatalog const& similar_service_names() {
    static auto const catalog = [] {
        ValueCatalog all;
        for (auto const& part : {unicode_names(), names_with_punctuation(), names_like_urls(),
                                 names_with_a_meaning(), names_of_extreme_length(), colliding_names()})
            all.insert(all.end(), part.begin(), part.end());
        return all;
    }();
    return catalog;
}

ValueCatalog const& long_service_names() {
    static auto const catalog = [] {
        auto all = names_of_extreme_length();
        std::erase_if(all, [](CatalogEntry const& entry) { return !entry.id.starts_with("length-256"); });
        return all;
    }();
    return catalog;
}

ValueCatalog const& similar_object_names() {
    static ValueCatalog const catalog = {
        {"system", {"master", "tempdb", "model", "distribution"}},
        {"like-msdb", {"MSDB", "msdb_old"}, {"msdb ", "old_msdb", "[msdb]"}},
        {"case", {"Ledger", "LEDGER"}},
        {"space", {"Ledger EU ", "Ledger EU"}, {"Ledger"}},
        {"prefix", {"Tenant10", "Tenant1"}, {"Tenant01"}},
        {"separator", {"Ledger.EU", "Ledger|EU", "Ledger"}, {"Ledger/EU", "Ledger:EU", "Ledger,EU"}},
        {"pattern", {"Ledger_1", "Ledger-1"}, {"Ledger%"}},
        {"bracketed", {"[Ledger]", "Ledger"}, {"Ledger]"}},
        {"quote", {"O'Hare", "O\"Hare\\"}},
        {"accents", {"Cafe\u0301", "Caf\u00E9"}, {"Cafe"}},
        {"chinese", {"订单", "库存"}},
        {"emoji", {"Depot🚚", "Depot"}},
        {"prototype", {"constructor", "__proto__"}},
        {"null", {"null", "undefined"}, {"NULL", "None"}},
        {"number", {"0", "2026"}, {"00", "02026"}},
        {"keyword", {"LOCAL", "TRANSPORT"}},
        {"length-128", {repeated("Ledger__", 15) + "Tenant_1", repeated("Ledger__", 15) + "Tenant_2"}},
        {"hash-31", {"LedgerAa", "LedgerBB"}},
        {"msdb-in-name", {"msdb_old", "old_msdb"}, {"[msdb]"}},
        {"inner-space", {"Ledger EU", "Ledger US"}, {"Ledger", "LedgerEU"}},
        {"non-ascii", {"Bücher", "Заказы"}},
        {"null-word", {"null", "undefined"}, {"None"}},
    };
    return catalog;
}

}  // namespace ssbroute::generation
