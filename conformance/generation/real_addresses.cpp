// The network addresses in the value catalog.
#include <initializer_list>

#include "conformance/generation/real_values.hpp"

namespace ssbroute::generation {
namespace {

std::vector<std::string> at_hosts(std::initializer_list<std::string> hosts) {
    std::vector<std::string> addresses;
    for (auto const& host : hosts) addresses.push_back("TCP://" + host + ":4022");
    return addresses;
}

std::vector<std::string> at_ports(std::initializer_list<int> ports) {
    std::vector<std::string> addresses;
    for (auto const port : ports) addresses.push_back("TCP://sql01:" + std::to_string(port));
    return addresses;
}

// Makes an address of 256 characters. No label is longer than the 63 characters that DNS allows.
std::string longest_host(char last) {
    auto const label = std::string(63, 'x') + ".";
    return label + label + label + std::string(44, 'x') + last + ".example";
}

}  // namespace

ValueCatalog const& similar_network_addresses() {
    static ValueCatalog const catalog = {
        {"ipv4-prefix", at_hosts({"192.0.2.1", "192.0.2.10"}), at_hosts({"192.0.2.100", "192.0.2.2"})},
        {"ipv4-network", at_hosts({"198.51.100.254", "203.0.113.254"}), at_hosts({"10.51.100.254"})},
        {"ipv4-octets", at_hosts({"10.1.11.255", "10.11.1.255"})},
        {"ipv4-notation", at_hosts({"192.0.2.010", "192.0.2.10"}), at_hosts({"192.0.2.8", "3221225994"})},
        {"ipv6", at_hosts({"[2001:db8::1]", "[2001:db8::a]"}),
         at_hosts({"[2001:db8:1::1]", "[2001:db8::10]"})},
        {"ipv6-notation", at_hosts({"[2001:0db8:0000:0000:0000:0000:0000:0001]", "[2001:db8::1]"}),
         at_hosts({"[2001:db8:0:0:0:0:0:1]"})},
        {"ipv6-port", {"TCP://[2001:db8::4022]:4023", "TCP://[2001:db8::4022]:4022"}},
        {"ipv6-mapped", at_hosts({"[::ffff:192.0.2.1]", "192.0.2.1"}), at_hosts({"[192.0.2.1]"})},
        {"ipv6-zone", at_hosts({"[fe80::1%12]", "[fe80::1]"}), at_hosts({"[fe80::1%13]"})},
        {"loopback", at_hosts({"localhost", "127.0.0.1", "[::1]"})},
        {"any-interface", at_hosts({"0.0.0.0", "sql01"}), at_hosts({"[::]", "*"})},
        {"local-alias", at_hosts({"(local)", "."})},
        {"local-in-host", at_hosts({"LOCAL", "local01", "sql01.corp.local"})},
        {"transport-in-host", at_hosts({"TRANSPORT", "transport01.example", "sql01.transport"})},
        {"scheme-in-host", at_hosts({"TCP01", "PCT01"}), at_hosts({"01", "tcp"})},
        {"punctuation", at_hosts({"sql_01", "sql-01", "sql.01"}), at_hosts({"sql01"})},
        {"domain", at_hosts({"sql01.corp.example", "sql01"}),
         at_hosts({"sql01.test.example", "corp.example", "*.corp.example"})},
        {"trailing-dot", at_hosts({"sql01.example.", "sql01.example"})},
        {"numbered", at_hosts({"sql1", "sql10"}), at_hosts({"sql01", "mssql1"})},
        {"leading-digit", at_hosts({"4022-sql.example", "4022"})},
        {"instance-name", at_hosts({"sql01\\sales", "sql01"}), at_hosts({"sql01\\hr"})},
        {"international", at_hosts({"münchen.example", "xn--mnchen-3ya.example"}),
         at_hosts({"mÜnchen.example", "munchen.example"})},
        {"chinese", at_hosts({"数据库.example", "服务器.example"})},
        {"prototype", at_hosts({"constructor", "__proto__"})},
        {"length-256", at_hosts({longest_host('1'), longest_host('2')})},
        // Equal hashes with the multiplier 31, in lower case and in upper case, and equal CRC-32.
        {"hash", at_hosts({"sql-an", "sql-ao", "plumless"}), at_hosts({"sql-c0", "sql-b0", "buckeroo"})},
        {"port-prefix", at_ports({402, 40220}), at_ports({4022, 4020, 42})},
        {"port-highest", at_ports({65535, 65534}), at_ports({32767})},
        {"port-sign-bit", at_ports({32768, 36790}), at_ports({4022, 4278})},
        {"port-lowest", at_ports({1, 257})},
        {"port-default", at_ports({80, 443, 1433, 4022}), {"TCP://sql01", "sql01", "sql01:4022"}},
        {"port-joined", {"TCP://sql1:14022", "TCP://sql11:4022"}},
        {"port-octal", {"TCP://sql01:04022", "TCP://sql01:2066"}},
        {"other-scheme",
         at_hosts({"sql01", "sql02"}),
         {"HTTP://sql01:4022", "UDP://sql02:4022", "TCP://sql01:4022x"}},
        {"loopback-instances", {"TCP://localhost:4023", "TCP://127.0.0.1:4024", "TCP://[::1]:4025"}},
        {"ipv6-full", at_hosts({"[2001:db8:1:2:3:4:5:6]", "[2001:db8:1:2:3:4:5:7]"})},
        {"separators", at_hosts({"sql_eu", "sql-eu", "sql.eu"}), at_hosts({"sqleu"})},
        {"scheme-letters", at_hosts({"TCP01", "PCT01"}), at_hosts({"tcp"})},
        {"domains", at_hosts({"sql01.corp.example", "sql01.test.example"}), at_hosts({"corp.example"})},
        {"leading-digits", at_hosts({"4022-sql.example", "4022sql"})},
        {"port-well-known", at_ports({80, 443, 1433, 4022})},
    };
    return catalog;
}

ValueCatalog const& address_spellings() {
    static ValueCatalog const catalog = {
        {"scheme-case", {"tcp://sql01:4022", "Tcp://sql01:4022"}},
        {"host-case", at_hosts({"SQL-INTERNAL_AZ.Example", "sql-internal_az.example"})},
        {"ipv6-case", at_hosts({"[2001:DB8::ABCD]", "[2001:db8::abcd]"})},
        {"international-case", at_hosts({"MüNCHEN.example", "münchen.example"})},
        {"port-zero", {"TCP://sql01:04089", "TCP://sql01:4089"}},
        {"port-zeros", {"TCP://sql01:0000065535", "TCP://sql01:65535"}},
        {"slash", {"TCP://sql01:4022/", "TCP://sql01:4022"}},
        {"ipv4-slash", {"tcp://192.0.2.1:04022/", "TCP://192.0.2.1:4022"}},
        {"ipv6-path", {"TCP://[2001:db8::1]:04022/Invoice[1]", "TCP://[2001:db8::1]:4022"}},
        {"paths", {"TCP://sql01:4022/eu/Invoice/", "TCP://sql01:4022//Refund"}},
        {"path-with-port", {"TCP://sql01:4022/urn:invoice:2", "TCP://sql01:4022/TCP://sql02:4023"}},
        {"path-with-query", {"TCP://sql01:4022/Invoice?v=2#eu", "TCP://sql01:4022/sales@sql02"}},
        {"path-with-text", {"TCP://sql01:4022/Sales EU 100%", "TCP://sql01:4022/订单"}},
        {"path-with-keyword", {"TCP://sql01:4022/LOCAL", "TCP://sql01:4022/TRANSPORT"}},
        {"ipv6-slash", {"TCP://[2001:db8::1]:4022/", "TCP://[2001:db8::1]:4022"}},
    };
    return catalog;
}

ValueCatalog const& false_addresses() {
    static ValueCatalog const catalog = {
        {"port-range", {"TCP://sql01:0/Invoice", "TCP://sql01:65536/Invoice", "TCP://sql01:99999/Invoice"}},
        // These are 4022 modulo 2^16, 2^32 and 2^64.
        {"port-overflow",
         {"TCP://sql01:69558/Invoice", "TCP://sql01:4294971318/Invoice",
          "TCP://sql01:18446744073709555638/Invoice"}},
        {"port-sign", {"TCP://sql01:+4022/Invoice", "TCP://sql01:-4022/Invoice"}},
        {"port-notation",
         {"TCP://sql01:0xFB6/Invoice", "TCP://sql01:4e3/Invoice", "TCP://sql01:4022.0/Invoice",
          "TCP://sql01:4_022/Invoice"}},
        {"port-digits", {"TCP://sql01:４０２２/Invoice", "TCP://sql01:\u0664\u0660\u0662\u0662/Invoice"}},
        {"port-space", {"TCP://sql01: 4022/Invoice", "TCP://sql01:4022 /Invoice", "TCP://sql01:4022\n"}},
        {"port-missing",
         {"TCP://sql01/Invoice", "TCP://sql01:/Invoice", "TCP://sql01,4022/Invoice",
          "TCP://sql01/Invoice:4022", "TCP://[2001:db8::4022]/Invoice"}},
        {"after-port",
         {"TCP://sql01:4022Invoice", "TCP://sql01:4022?Invoice", "TCP://sql01:4022#Invoice",
          "TCP://sql01:4022:1/Invoice", "TCP://sql01:4022\\Invoice"}},
        {"host", {"TCP://:4022/Invoice", "TCP://sql 01:4022/Invoice", "TCP://user:name@sql01:4022/Invoice"}},
        {"brackets",
         {"TCP://2001:db8::1:4022/Invoice", "TCP://[2001:db8::1:4022/Invoice", "TCP://[]:4022/Invoice"}},
        {"scheme",
         {"http://sql01:4022/Invoice", "//sql01:4022/Invoice", "sql01:4022/Invoice",
          "TCP:/sql01:4022/Invoice", "TCPS://sql01:4022/Invoice"}},
        {"not-at-start",
         {" TCP://sql01:4022/Invoice", "net.tcp://sql01:4022/Invoice", "Invoice/TCP://sql01:4022",
          "[TCP://sql01:4022/Invoice]"}},
    };
    return catalog;
}

}  // namespace ssbroute::generation
