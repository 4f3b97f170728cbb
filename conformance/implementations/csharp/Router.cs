namespace ServiceBroker;

/// <summary>
/// Routes a message by the rules in spec/routing.md, with the preferred answer to every reading.
/// Where the rules grant a choice it takes the first candidate, so CHOOSE-0 has no effect.
/// </summary>
sealed class Router(Instance instance, DateTimeOffset? now)
{
    const string DynamicRoutingService = "SQL/ServiceBroker/BrokerConfiguration";

    public Outcome Decide(Message message)
    {
        // SCOPE-1, SCOPE-2
        var database = instance.Brokers.FirstOrDefault(d => d.Name == (message.OriginDatabase ?? "msdb"));
        if (database is null)
        {
            return Undeliverable(message); // ENABLED-2, ENABLED-3
        }
        // REPLY-1
        if (message is { IsIncoming: true, SentBy: Side.Target, ToBrokerInstance: { } identifier }
            && instance.Brokers.Any(d => d.ServiceBrokerGuid == identifier))
        {
            return Locate(message) ?? Undeliverable(message);
        }
        // EXPIRY-1
        return Match(message, database.Routes.Where(r => r.Lifetime is null || r.Lifetime > now));
    }

    Outcome Match(Message message, IEnumerable<Route> table)
    {
        var (service, identifier) = (message.ToServiceName, message.ToBrokerInstance);
        var routes = table.ToLookup(r => r.RemoteServiceName, StringComparer.Ordinal); // NAME-1
        Route[] Find(string? name, Guid? broker) => [.. routes[name].Where(r => r.BrokerInstance == broker)];

        if (identifier is not null && Find(service, identifier) is [_, ..] exact)
        {
            return Choose(message, exact); // MATCH-1
        }
        if (Find(service, null) is [_, ..] named)
        {
            return Choose(message, named); // MATCH-2
        }
        if (identifier is null && routes[service].FirstOrDefault() is { } picked)
        {
            return Choose(message, Find(service, picked.BrokerInstance)); // MATCH-3
        }
        if (routes.Contains(DynamicRoutingService) && !instance.PendingRouteRequests.Contains(service))
        {
            return new(OutcomeKind.Delay, RouteRequested: true); // MATCH-4
        }
        if (Find(null, null) is [_, ..] catchAll)
        {
            return Choose(message, catchAll); // MATCH-5
        }
        if (identifier is not null && DatabasesWith(service).Any())
        {
            return Choose(message, [new Route("implicit", "LOCAL", service)]); // MATCH-6
        }
        return new(OutcomeKind.Delay); // MATCH-7
    }

    Outcome Choose(Message message, Route[] matched)
    {
        var route = matched.FirstOrDefault(r => r.MirrorAddress is not null) // CHOOSE-1
            ?? matched.FirstOrDefault(r => r.IsLocal && DatabasesWith(message.ToServiceName).Any()) // CHOOSE-2
            ?? matched.FirstOrDefault(r => !r.IsLocal && !r.IsTransport) // CHOOSE-3
            ?? matched.FirstOrDefault(r => r.IsTransport); // CHOOSE-4
        if (route is null)
        {
            return Undeliverable(message); // CHOOSE-5
        }
        // LOCATE-1 and LOOP-1 use the route's identifier if the message has none.
        var routed = message with { ToBrokerInstance = message.ToBrokerInstance ?? route.BrokerInstance };
        return route.IsLocal
            ? Locate(routed) ?? Choose(message, [.. matched.Where(r => !r.IsLocal)]) // LOCATE-4
            : Send(routed, route);
    }

    Outcome Send(Message message, Route route)
    {
        if (message.IsIncoming && instance.IsMessageForwardingEnabled is not true)
        {
            return new(OutcomeKind.Drop); // FORWARD-1
        }
        // TRANSPORT-1
        var (address, mirror) = route.IsTransport ? (Endpoint(message.ToServiceName), null) : (route.Address, route.MirrorAddress);
        if (address is null)
        {
            return Undeliverable(message); // TRANSPORT-2
        }
        if (message.IsIncoming)
        {
            return new(OutcomeKind.Forward, Address: address, MirrorAddress: mirror); // FORWARD-2
        }
        if (Endpoint(address) is { } endpoint && instance.Addresses.Select(Endpoint).Contains(endpoint, StringComparer.OrdinalIgnoreCase))
        {
            return Decide(message with { OriginDatabase = null }); // LOOP-1
        }
        return new(OutcomeKind.Send, Address: address, MirrorAddress: mirror); // SEND-1
    }

    Outcome? Locate(Message message)
    {
        var candidates = DatabasesWith(message.ToServiceName).ToList();
        var database = message.ToBrokerInstance is { } identifier
            ? candidates.Find(d => d.ServiceBrokerGuid == identifier) // LOCATE-1
            : candidates.Find(d => d.Name == message.OriginDatabase) ?? candidates.FirstOrDefault(); // LOCATE-2, LOCATE-3
        return database is null ? null : new(OutcomeKind.Deliver, database.Name);
    }

    IEnumerable<Database> DatabasesWith(string service) => instance.Brokers.Where(d => d.Services.Contains(service));

    static Outcome Undeliverable(Message message) => new(message.IsIncoming ? OutcomeKind.Drop : OutcomeKind.Delay);

    /// <summary>Returns the TCP://host:port at the start of the text, or null if there is none.</summary>
    static string? Endpoint(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var uri) && uri is { Scheme: "tcp", Port: > 0 } ? $"TCP://{uri.Authority}" : null;
}
