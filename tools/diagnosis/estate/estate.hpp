// An estate: all the servers in the input, and the conversations between them.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "diagnosis/estate/host_names.hpp"
#include "diagnosis/estate/identifiers.hpp"
#include "diagnosis/estate/server.hpp"
#include "diagnosis/estate/similar_names.hpp"
#include "diagnosis/model/fix_script.hpp"
#include "diagnosis/model/host_domains.hpp"
#include "model/error.hpp"
#include "model/message.hpp"
#include "model/utc_time.hpp"
#include "oracle/profile.hpp"

namespace ssbroute::diagnosis {

struct Conversation {
    ServerId server = 0;
    Message message;
    std::optional<ServiceName> from_service = {};
    DialogFacts dialog = {};
    std::optional<std::string> transmission_status = {};
    Place place = {};
    /// No such message is known; only a route suggests that one may be sent.
    bool is_implied = false;
    /// A grouped row gives only the time of its oldest message. The estate fills this in.
    bool may_have_newer_messages = false;

    [[nodiscard]] bool is_waiting() const {
        return transmission_status || dialog.source == MessageSource::transmission_queue;
    }
};

/// Conversations with the same key get the same answer.
std::string conversation_key(Conversation const& one);

/// Lookups over an estate as it was given. Fixes do not change them.
struct EstateIndex {
    /// Distinct conversations, and the index of each message of the input among them.
    std::vector<Conversation> conversations = {};
    std::vector<std::size_t> order = {};
    /// Indexes of the conversations with each target service.
    std::unordered_map<std::string, std::vector<std::size_t>> conversations_to = {};
    /// The same for each sending database. Its name is empty for messages from outside.
    std::map<std::pair<Site, ServiceName>, std::vector<std::size_t>> conversations_from = {};
    /// The broker identifiers that the dialogs of a database name, by target service.
    std::map<std::pair<Site, ServiceName>, std::set<BrokerIdentifier>> addressed = {};
    /// The same for its replies, which only echo the identifier of the initiator.
    std::map<std::pair<Site, ServiceName>, std::set<BrokerIdentifier>> echoed = {};
    std::unordered_map<std::string, ServerId> servers = {};
    /// Databases by their services, whether or not they are enabled. Assumed services are left out.
    std::unordered_map<std::string, std::vector<Site>> services = {};
    Identifiers identifiers = {};
    /// The services that appear only in the FROM SERVICE clause of a script.
    std::set<std::pair<Site, ServiceName>> assumed_services = {};
    /// The databases that have a route for each service, sorted so that file order selects none of them.
    std::unordered_map<std::string, std::vector<Site>> tables = {};
    /// For each database, the routes whose service name is their own name.
    std::map<Site, std::vector<std::string>> self_named_routes = {};
    /// For each server, the servers that it has a route to or that have a route to it.
    std::vector<std::set<ServerId>> neighbors = {};
    /// The addresses by which other servers' routes reach a server, as spelled, and those other servers.
    std::map<ServerId, std::map<std::string, std::set<ServerId>>> routed_addresses = {};
    /// The ports of those addresses, except for port mappings.
    std::map<ServerId, std::set<int>> routed_ports = {};
    /// The domains of all servers and routes.
    HostDomains domains = {};
    /// For a server whose connection name also fits another server, that one.
    std::map<ServerId, ServerId> confusable = {};
    /// The ports of all routes.
    std::set<int> ports = {};
    /// For each server, the databases whose services or broker state a script leaves in doubt.
    std::map<ServerId, std::vector<std::string>> doubted_databases = {};
    /// For each server, the databases that may have services that the input does not list.
    std::map<ServerId, std::vector<Site>> unlisted_databases = {};
    /// For each server, the databases that have a replica role or could not be read.
    std::map<ServerId, std::vector<std::string>> replicas_and_unread_databases = {};
    /// For each server, the databases that are known not to be online.
    std::map<ServerId, std::vector<std::string>> offline_databases = {};
    /// The servers of which the input neither creates nor lists any service.
    std::set<ServerId> servers_without_services = {};
    /// Servers that have forwarding enabled, or a network route in msdb.
    std::vector<ServerId> forwarders = {};
    HostNames hosts = {};
    /// For each service, the first doubt about the broker identifier of a database that has it.
    std::map<ServiceName, Doubt> doubted_identifiers = {};
    /// The databases that have a route with a broker identifier that no given database has.
    std::set<Site> tables_with_unclaimed_identifiers = {};
    /// When the last of the expired routes expired.
    std::optional<UtcTime> last_expiry = {};
};

struct Preview;

/// Immutable. Copies share their data and a cache, so use them from one thread.
class Estate {
public:
    /// The origin of each conversation must be a database of its server. Fails on a bad alias.
    static Expected<Estate> create(std::vector<Server> servers, std::vector<Conversation> conversations,
                                   std::vector<Alias> const& aliases, UtcTime now,
                                   Profile const& profile = {});

    /// A copy in which some servers have other routes or settings.
    [[nodiscard]] Estate with(std::map<ServerId, Server> changed) const;

    /// A copy in which route lifetimes are evaluated at another time. Takes constant time.
    [[nodiscard]] Estate at(UtcTime time) const;

    /// A copy that previews changes. If this estate already does, the copy keeps its preview.
    [[nodiscard]] Estate previewing(Preview preview) const;
    /// Null unless the estate previews changes.
    [[nodiscard]] Preview const* preview() const { return preview_.get(); }

    [[nodiscard]] std::size_t size() const { return nodes_->size(); }
    [[nodiscard]] UtcTime now() const { return now_; }
    /// The readings under which messages are routed.
    [[nodiscard]] Profile const& profile() const { return profile_; }
    [[nodiscard]] EstateIndex const& index() const { return *index_; }
    [[nodiscard]] Identifiers const& identifiers() const { return index_->identifiers; }
    /// The names of all services, and those that routes mention.
    [[nodiscard]] NameIndex const& service_names() const { return *service_names_; }

    /// The service names that differ by brackets or a typo or two. The search is slow, so it is cached.
    [[nodiscard]] std::vector<std::string_view> const& misspellings(ServiceName const& service) const;

    [[nodiscard]] Server const& server(ServerId id) const;
    /// The instance that the oracle is asked about. Standby databases are disabled in it, and databases whose
    /// identifier is unknown have a stand-in.
    [[nodiscard]] Instance const& routing(ServerId id) const;
    /// The same without assumed sending services, which receive only acknowledgements and replies.
    [[nodiscard]] Instance const& targets(ServerId id) const;
    /// A database of the instance that `routing` returns.
    [[nodiscard]] Database const& database(Site const& site) const;

    [[nodiscard]] std::vector<Site> const& sites_with(ServiceName const& service) const;
    [[nodiscard]] std::vector<Site> const& sites_with(BrokerIdentifier const& identifier) const;
    [[nodiscard]] bool has_route_named(Site const& table, std::string_view name) const;
    [[nodiscard]] bool is_live(Route const& route) const;

private:
    struct Node;
    Estate(UtcTime now, Profile const& profile) : now_(now), profile_(profile) {}

    UtcTime now_;
    Profile profile_;
    using Nodes = std::vector<std::shared_ptr<Node const>>;
    std::shared_ptr<Nodes const> nodes_;
    std::shared_ptr<EstateIndex const> index_;
    std::shared_ptr<NameIndex const> service_names_;
    std::shared_ptr<Preview const> preview_;
    using Misspellings = std::unordered_map<std::string, std::vector<std::string_view>>;
    std::shared_ptr<Misspellings> misspellings_ = std::make_shared<Misspellings>();
};

/// The configuration that the exported statuses describe. Each estate has the same servers as the final one.
struct Preview {
    Estate baseline;
    /// The scripts in the queue's folder may not have run, so a status must predate the previews without them
    /// too.
    std::optional<Estate> before_folder_scripts = {};
    /// Servers that only scripts describe, as a generated fix found them and as it left them.
    struct FixStates {
        Estate before;                // an alternative to the baseline
        std::optional<Estate> after;  // if other scripts follow
    };
    std::vector<FixStates> fixes = {};
    std::vector<std::string> scripts = {};
};

/// The indexes of the known conversations that have the same origin and target service as this one.
std::vector<std::size_t> const& conversations_like(Estate const& estate, Conversation const& one);

/// How a fix script recognizes each server, by connection name.
std::map<std::string, sql::ServerCheck, std::less<>> server_checks(Estate const& estate);

/// Why the address identifies no endpoint: it has no port, or it fits several computers and nothing selects
/// one.
std::optional<std::string> address_ambiguity(Estate const& estate, ServerId from, Address const& address);

/// The network addresses of a route: none, one, or two with a mirror.
std::vector<Address> network_addresses_of(Route const& route);

}  // namespace ssbroute::diagnosis
