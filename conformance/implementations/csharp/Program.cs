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
        if (request?.Protocol is not null)
        {
            return new Reply(Protocol: 1, Implementation: "csharp-router", Version: "1.0");
        }
        if (request?.Scenario?.Deserialize<Scenario>(options) is not { } scenario)
        {
            return new Reply(request?.Id, Unsupported: "only scenarios are supported");
        }
        return new Reply(request.Id, new Router(scenario.Instance, scenario.Now).Decide(scenario.Message));
    }
    catch (JsonException error)
    {
        return new Reply(request?.Id, Error: error.Message);
    }
}
