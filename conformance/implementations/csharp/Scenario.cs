using System.Text.Json;
using System.Text.Json.Serialization;

namespace ServiceBroker;

sealed record Scenario(
    Instance Instance,
    Message Message,
    DateTimeOffset? Now = null,
    [property: JsonPropertyName("$schema")] string? Schema = null) : IJsonOnDeserialized
{
    void IJsonOnDeserialized.OnDeserialized()
    {
        var databases = Instance.Databases;
        Require(
            HasNoNulls(databases, Instance.Addresses, Instance.PendingRouteRequests) && databases.All(d => HasNoNulls(d.Services, d.Routes)),
            "a list contains null");
        Require(databases.Any(d => d.Name == "msdb"), "msdb is missing");
        Require(Message.OriginDatabase is null || databases.Any(d => d.Name == Message.OriginDatabase), "unknown origin_database");
        Require(AreUnique(databases.Select(d => d.Name)), "duplicate database name");
        Require(AreUnique(Instance.Brokers.Select(d => d.ServiceBrokerGuid).OfType<Guid>()), "duplicate service_broker_guid");
        Require(databases.All(d => AreUnique(d.Routes.Select(r => r.Name))), "duplicate route name");
        Require(Now is not null || databases.SelectMany(d => d.Routes).All(r => r.Lifetime is null), "a lifetime requires now");
    }

    static bool HasNoNulls(params IEnumerable<object?>[] lists) => !lists.Any(list => list.Contains(null));

    static bool AreUnique<T>(IEnumerable<T> values) => values.All(new HashSet<T>().Add);

    static void Require(bool condition, string error)
    {
        if (!condition)
        {
            throw new JsonException(error);
        }
    }
}

sealed record Instance(
    Database[] Databases,
    bool? IsMessageForwardingEnabled = null,
    string[]? Addresses = null,
    string[]? PendingRouteRequests = null)
{
    public string[] Addresses { get; } = Addresses ?? [];
    public string[] PendingRouteRequests { get; } = PendingRouteRequests ?? [];

    // ENABLED-1
    internal IEnumerable<Database> Brokers => Databases.Where(d => d.IsBrokerEnabled ?? true);
}

sealed record Database(
    string Name,
    Guid? ServiceBrokerGuid = null,
    bool? IsBrokerEnabled = null,
    string[]? Services = null,
    Route[]? Routes = null)
{
    public string[] Services { get; } = Services ?? [];
    public Route[] Routes { get; } = Routes ?? [];
}

sealed record Route(
    string Name,
    string Address,
    string? RemoteServiceName = null,
    Guid? BrokerInstance = null,
    DateTimeOffset? Lifetime = null,
    string? MirrorAddress = null,
    int? RouteId = null,
    int? PrincipalId = null)
{
    internal bool IsLocal => Address.Equals("LOCAL", StringComparison.OrdinalIgnoreCase);
    internal bool IsTransport => Address.Equals("TRANSPORT", StringComparison.OrdinalIgnoreCase);
}

enum Side { Initiator, Target }

sealed record Message(
    string ToServiceName,
    Guid? ToBrokerInstance = null,
    string? OriginDatabase = null,
    Side? SentBy = null,
    DateTimeOffset? ConversationBegunAt = null)
{
    internal bool IsIncoming => OriginDatabase is null;
}
