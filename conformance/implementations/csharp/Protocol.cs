using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ServiceBroker;

sealed record Request(int? Protocol, JsonElement? Id, JsonElement? Scenario, JsonElement? Timeline);

sealed record Reply(
    JsonElement? Id = null,
    Outcome? Outcome = null,
    string? Unsupported = null,
    string? Error = null,
    int Protocol = 0,
    string? Implementation = null,
    string? Version = null);

enum OutcomeKind { Deliver, Send, Forward, Delay, Drop }

sealed record Outcome(
    [property: JsonPropertyName("outcome")] OutcomeKind Kind,
    string? Database = null,
    string? Address = null,
    string? MirrorAddress = null,
    bool RouteRequested = false);

/// <summary>The built-in converter rejects a space in place of the T, and reads a time without an offset as local time.</summary>
sealed class TimeConverter : JsonConverter<DateTimeOffset>
{
    static readonly string[] Formats = ["yyyy-MM-ddTHH:mm:ss.FFFFFFFK", "yyyy-MM-dd HH:mm:ss.FFFFFFFK"];

    public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        DateTimeOffset.TryParseExact(reader.GetString(), Formats, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time
            : throw new JsonException($"invalid time: {reader.GetString()}");

    public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) => writer.WriteStringValue(value);
}
