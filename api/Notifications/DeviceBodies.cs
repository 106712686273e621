using System.Buffers.Text;
using System.Text.Json.Serialization;

namespace Actors.Api.Notifications;

/// <summary>The key with which pages subscribe.</summary>
/// <param name="PublicKey">65 bytes as base64url.</param>
internal sealed record KeyBody(string PublicKey);

/// <summary>A PushSubscription, as its <c>toJSON</c> gives it.</summary>
/// <param name="Endpoint">The browser's address at its push service.</param>
/// <param name="Keys">With what messages are encrypted.</param>
/// <param name="ExpirationTime">When it ends, in milliseconds since 1970, or null.</param>
/// <param name="Replaces">The id of the device whose place it takes, or null.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
public sealed record NewSubscription(
    string Endpoint,
    SubscriptionKeys Keys,
    [property: Range(0, 253_402_300_799_999d)] double? ExpirationTime = null,
    [property: StringLength(64, MinimumLength = 1)] string? Replaces = null
) : IValidatableObject
{
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (!validationContext.GetRequiredService<PushEndpointRules>().IsAllowed(Endpoint, out _, out var reason))
        {
            yield return new ValidationResult(reason, [nameof(Endpoint)]);
        }

        if (!EcPoints.IsPoint(BytesOf(Keys.P256dh)))
        {
            yield return new ValidationResult(
                "keys.p256dh must be a point of P-256: 65 bytes as base64url.",
                [nameof(Keys)]
            );
        }

        if (BytesOf(Keys.Auth).Length != 16)
        {
            yield return new ValidationResult("keys.auth must be 16 bytes as base64url.", [nameof(Keys)]);
        }
    }

    internal PushSubscription ToSubscription() =>
        new(
            new Uri(Endpoint).AbsoluteUri,
            [.. BytesOf(Keys.P256dh)],
            [.. BytesOf(Keys.Auth)],
            ExpirationTime is { } time ? DateTimeOffset.FromUnixTimeMilliseconds((long)time) : null
        );

    /// <summary>Browsers write base64url without padding; some libraries write base64.</summary>
    private static byte[] BytesOf(string text)
    {
        var url = text.TrimEnd('=').Replace('+', '-').Replace('/', '_');
        return url.Length <= 100 && Base64Url.IsValid(url) ? Base64Url.DecodeFromChars(url) : [];
    }
}

/// <summary>The keys of a subscription, as base64url.</summary>
/// <param name="P256dh">The browser's public key: 65 bytes.</param>
/// <param name="Auth">Its secret: 16 bytes.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
public sealed record SubscriptionKeys(string P256dh, string Auth);

/// <summary>A device, as its user sees it.</summary>
/// <param name="Name">What its user calls it, or null.</param>
/// <param name="Label">What browser it is.</param>
/// <param name="Origin">The origin of its push service.</param>
/// <param name="EndpointHash">The first 16 hexadecimal digits of the SHA-256 of its endpoint: by it a page finds itself.</param>
/// <param name="LastSuccess">When its push service last took something, or null.</param>
/// <param name="Strikes">How many refusals followed since.</param>
/// <param name="LastStatus">The last of them, or null.</param>
/// <param name="On">Whether it is notified of anything.</param>
/// <param name="MutedOrigins">Services of the portal that it is not notified of.</param>
/// <param name="Quiet">When only what is urgent comes, or null.</param>
internal sealed record DeviceBody(
    string Id,
    string? Name,
    string Label,
    string Origin,
    string EndpointHash,
    DateTimeOffset Created,
    DateTimeOffset? LastSuccess,
    int Strikes,
    int? LastStatus,
    bool On,
    IReadOnlyList<string> MutedOrigins,
    QuietBody? Quiet
)
{
    public static DeviceBody Of(DeviceInfo device) =>
        new(
            device.Id,
            device.Name,
            device.Label,
            device.Origin,
            device.EndpointHash,
            device.Created,
            device.LastSuccess,
            device.Strikes,
            device.LastStatus,
            device.IsOn,
            device.MutedOrigins,
            QuietBody.Of(device.Quiet)
        );
}

/// <summary>A device that was just subscribed.</summary>
/// <param name="Token">By it the device renews its subscription, acknowledges and forgets when no page is open; it ends with the device.</param>
internal sealed record SubscribedBody(DeviceBody Device, string Token);

/// <summary>A user's devices, the oldest first.</summary>
/// <param name="Expired">The ids of former devices that their push services dropped; their pages subscribe anew.</param>
internal sealed record DeviceList(IReadOnlyList<DeviceBody> Items, IReadOnlyList<string> Expired);

/// <summary>How many devices were removed.</summary>
internal sealed record RemovedBody(int Removed);

/// <summary>A test that is under way.</summary>
/// <param name="Id">The id of its notification.</param>
internal sealed record TestBody(string Id);

/// <summary>What a user wants on all devices.</summary>
/// <param name="MutedOrigins">Services of the portal that he is not notified of.</param>
/// <param name="Quiet">When only what is urgent comes, or null.</param>
internal sealed record PreferencesBody(IReadOnlyList<string> MutedOrigins, QuietBody? Quiet)
{
    public static PreferencesBody Of(PushPreferences preferences) =>
        new(preferences.MutedOrigins, QuietBody.Of(preferences.Quiet));
}

/// <summary>Hours of the day.</summary>
/// <param name="From">The first minute, <c>22:00</c>.</param>
/// <param name="To">The first minute after them, <c>07:00</c>.</param>
/// <param name="TimeZone">Whose day it is: an IANA name.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
public sealed record QuietBody(
    [property:
        StringLength(5, MinimumLength = 5),
        RegularExpression(QuietBody.Hour, ErrorMessage = QuietBody.HourWords)
    ]
        string From,
    [property:
        StringLength(5, MinimumLength = 5),
        RegularExpression(QuietBody.Hour, ErrorMessage = QuietBody.HourWords)
    ]
        string To,
    [property: StringLength(64)] string TimeZone
) : IValidatableObject
{
    private const string Hour = "([01][0-9]|2[0-3]):[0-5][0-9]";
    private const string HourWords = "{0} must be a time of the day, such as 22:00.";

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext) =>
        TimeZones.TryFind(TimeZone, out _)
            ? []
            : [new ValidationResult("timeZone must be a name such as Europe/Paris.", [nameof(TimeZone)])];

    internal static QuietBody? Of(QuietHours? quiet) =>
        quiet is null ? null : new(Clock(quiet.From), Clock(quiet.To), quiet.TimeZone);

    internal QuietHours ToHours() => new(Minute(From), Minute(To), TimeZone);

    private static string Clock(int minute) =>
        new TimeOnly(minute / 60, minute % 60).ToString("HH:mm", CultureInfo.InvariantCulture);

    private static int Minute(string clock) =>
        (int)TimeOnly.Parse(clock, CultureInfo.InvariantCulture).ToTimeSpan().TotalMinutes;
}

/// <summary>What a user wants to be notified of; what is not given stays as it is on a device.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
public class PreferenceChange : IValidatableObject
{
    [MaxLength(50)]
    public IReadOnlyList<string>? MutedOrigins
    {
        get;
        set => (field, HasMuted) = (value, true);
    }

    /// <summary>Quiet hours, or null for none.</summary>
    public QuietBody? Quiet
    {
        get;
        set => (field, HasQuiet) = (value, true);
    }

    internal bool HasMuted { get; private set; }

    internal bool HasQuiet { get; private set; }

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext) =>
        MutedOrigins?.All(static origin => origin is { Length: > 0 and <= 64 } && !origin.Any(char.IsControl)) is false
            ? [new ValidationResult("Each has 1 to 64 characters, in one line.", [nameof(MutedOrigins)])]
            : [];

    internal PushPreferences ToPreferences() =>
        new([.. (MutedOrigins ?? []).Distinct(StringComparer.Ordinal)], Quiet?.ToHours());
}

/// <summary>What is to change in a device.</summary>
public sealed class DeviceChange : PreferenceChange
{
    /// <summary>What its user calls it; null or empty for nothing.</summary>
    [StringLength(100), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)]
    public string? Name
    {
        get;
        set => field = value?.Trim() ?? "";
    }

    /// <summary>Whether it is to be notified.</summary>
    public bool? On { get; set; }

    internal ChangeDevice ToCommand(string id) =>
        new(id, Name, On, HasMuted || HasQuiet ? ToPreferences() : null, KeepsMuted: !HasMuted, KeepsQuiet: !HasQuiet);
}
