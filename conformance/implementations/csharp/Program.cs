// The adapter: reads one JSON request per line and writes one JSON reply per line.
using System.Text.Json;
using System.Text.Json.Serialization;
using ServiceBroker;

// Strict rejects unknown, repeated and missing members.
var options = new JsonSerializerOptions(JsonSerializerOptions.Strict)
{
    PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
    Converters = { new JsonStringEnumConverter(JsonNamingPolicy.SnakeCaseLower, allowIntegerValues: false), new TimeConverter() },
};

// These use UTF-8 without a byte order mark. On Windows, Console.In and Console.Out use the OEM code page.
using var input = new StreamReader(Console.OpenStandardInput());
using var output = new StreamWriter(Console.OpenStandardOutput()) { AutoFlush = true };
while (input.ReadLine() is { } line)
{
    output.WriteLine(JsonSerializer.Serialize(Answer(line), options));
}

Reply Answer(string line)
{
    Request? request = null;
    try
    {
        // The scenario is deserialized separately, so that an error reply can include the id.
        request = JsonSerializer.Deserialize<Request>(line, JsonSerializerOptions.Web);
        return request switch
        {
            { Protocol: not null } => new(Protocol: 1, Implementation: "csharp-router", Version: "1.0"),
            { Scenario: { } json } when json.Deserialize<Scenario>(options) is { } scenario =>
                new(request.Id, new Router(scenario.Instance, scenario.Now).Decide(scenario.Message)),
            { Timeline: not null } => new(request.Id, Unsupported: "timelines"),
            _ => new(request?.Id, Error: "unknown request"),
        };
    }
    catch (JsonException error)
    {
        return new Reply(request?.Id, Error: error.Message);
    }
}
