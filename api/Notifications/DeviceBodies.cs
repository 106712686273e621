using System.Buffers.Text;
using System.Text.Json.Serialization;

namespace Actors.Api.Notifications;

/// <summary>The VAPID public key that browsers need to subscribe.</summary>
/// <param name="PublicKey">An uncompressed P-256 point: 65 bytes, encoded as base64url.</param>
internal sealed record KeyBody(string PublicKey);

/// <summary>A browser's push subscription, as returned by <c>PushSubscription.toJSON()</c>.</summary>
/// <param name="Endpoint">The URL at which the push service accepts messages for this browser.</param>
/// <param name="Keys">The keys used to encrypt messages.</param>
/// <param name="ExpirationTime">When the subscription expires, in milliseconds since the Unix epoch, or null.</param>
/// <param name="Replaces">The id of the device whose subscription is being renewed, or null.</param>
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

        if (!EcPoints.IsPoint(DecodeKey(Keys.P256dh)))
        {
            yield return new ValidationResult(
                "keys.p256dh must be a P-256 point: 65 bytes as base64url.",
                [nameof(Keys)]
            );
        }

        if (DecodeKey(Keys.Auth).Length != 16)
        {
            yield return new ValidationResult("keys.auth must be 16 bytes as base64url.", [nameof(Keys)]);
        }
    }

    internal PushSubscription ToSubscription() =>
        new(
            new Uri(Endpoint).AbsoluteUri,
            [.. DecodeKey(Keys.P256dh)],
            [.. DecodeKey(Keys.Auth)],
            ExpirationTime is { } time ? DateTimeOffset.FromUnixTimeMilliseconds((long)time) : null
        );

    /// <summary>Decodes base64url (sent by browsers) or base64 (sent by some libraries). Empty if invalid.</summary>
    private static byte[] DecodeKey(string text)
    {
        var url = text.TrimEnd('=').Replace('+', '-').Replace('/', '_');
        return url.Length <= 100 && Base64Url.IsValid(url) ? Base64Url.DecodeFromChars(url) : [];
    }
}

/// <summary>The encryption keys of a subscription, encoded as base64url.</summary>
/// <param name="P256dh">The browser's public key: 65 bytes.</param>
/// <param name="Auth">The authentication secret: 16 bytes.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
public sealed record SubscriptionKeys(string P256dh, string Auth);

/// <summary>A browser that is subscribed to the user's notifications.</summary>
/// <param name="Name">The name that the user gave the device, or null.</param>
/// <param name="Label">The browser and operating system, such as <c>Firefox, Linux</c>.</param>
/// <param name="Origin">The origin of the device's push service.</param>
/// <param name="EndpointHash">
/// The first 16 hexadecimal digits of the endpoint's SHA-256 hash. A page uses it to identify its own device.
/// </param>
/// <param name="LastSuccess">When the push service last accepted a message for the device, or null.</param>
/// <param name="Strikes">The number of rejected deliveries, or 0 if a later delivery succeeded.</param>
/// <param name="LastStatus">The HTTP status of the last rejection, or null if there is none to report.</param>
/// <param name="On">Whether the device receives notifications.</param>
/// <param name="MutedOrigins">The portal services that are muted on this device.</param>
/// <param name="Quiet">The hours in which only urgent notifications are delivered, or null.</param>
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
    public static DeviceBody Create(DeviceInfo device) =>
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
            QuietBody.Create(device.Quiet)
        );
}

/// <summary>A newly subscribed device and its token.</summary>
/// <param name="Token">
/// Lets the service worker renew the subscription and acknowledge or dismiss notifications while no page is open. It is
/// valid until the device is removed.
/// </param>
internal sealed record SubscribedBody(DeviceBody Device, string Token);

/// <summary>A user's devices, oldest first.</summary>
/// <param name="Expired">The ids of devices whose subscriptions expired. Their browsers should resubscribe.</param>
internal sealed record DeviceList(IReadOnlyList<DeviceBody> Items, IReadOnlyList<string> Expired);

/// <summary>The number of devices that were removed.</summary>
internal sealed record RemovedBody(int Removed);

/// <summary>A queued test notification.</summary>
/// <param name="Id">The notification id.</param>
internal sealed record TestBody(string Id);

/// <summary>The preferences that apply to all of a user's devices.</summary>
/// <param name="MutedOrigins">The portal services that the user has muted.</param>
/// <param name="Quiet">The hours in which only urgent notifications are delivered, or null.</param>
internal sealed record PreferencesBody(IReadOnlyList<string> MutedOrigins, QuietBody? Quiet)
{
    public static PreferencesBody Create(PushPreferences preferences) =>
        new(preferences.MutedOrigins, QuietBody.Create(preferences.Quiet));
}

/// <summary>A daily period in which only urgent notifications are delivered. It can span midnight.</summary>
/// <param name="From">The inclusive start time, such as <c>22:00</c>.</param>
/// <param name="To">The exclusive end time, such as <c>07:00</c>.</param>
/// <param name="TimeZone">An IANA time zone name, such as <c>Europe/Paris</c>.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
public sealed record QuietBody(
    [property:
        StringLength(5, MinimumLength = 5),
        RegularExpression(QuietBody.TimePattern, ErrorMessage = QuietBody.TimePatternError)
    ]
        string From,
    [property:
        StringLength(5, MinimumLength = 5),
        RegularExpression(QuietBody.TimePattern, ErrorMessage = QuietBody.TimePatternError)
    ]
        string To,
    [property: StringLength(64)] string TimeZone
) : IValidatableObject
{
    private const string TimePattern = "([01][0-9]|2[0-3]):[0-5][0-9]";
    private const string TimePatternError = "{0} must be a time of day, such as 22:00.";

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext) =>
        TimeZones.TryFind(TimeZone, out _)
            ? []
            : [new ValidationResult("timeZone must be a name such as Europe/Paris.", [nameof(TimeZone)])];

    internal static QuietBody? Create(QuietHours? quiet) =>
        quiet is null ? null : new(FormatTime(quiet.From), FormatTime(quiet.To), quiet.TimeZone);

    internal QuietHours ToHours() => new(ParseMinutes(From), ParseMinutes(To), TimeZone);

    private static string FormatTime(int minute) =>
        new TimeOnly(minute / 60, minute % 60).ToString("HH:mm", CultureInfo.InvariantCulture);

    private static int ParseMinutes(string text) =>
        (int)TimeOnly.Parse(text, CultureInfo.InvariantCulture).ToTimeSpan().TotalMinutes;
}

/// <summary>New notification preferences. When updating a device, omitted properties are left unchanged.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
public class PreferenceChange : IValidatableObject
{
    /// <summary>The portal services to mute: at most 50 names of 1 to 64 characters.</summary>
    [MaxLength(50)]
    public IReadOnlyList<string>? MutedOrigins
    {
        get;
        set
        {
            field = value;
            HasMuted = true;
        }
    }

    /// <summary>The quiet hours, or null for none.</summary>
    public QuietBody? Quiet
    {
        get;
        set
        {
            field = value;
            HasQuiet = true;
        }
    }

    internal bool HasMuted { get; private set; }

    internal bool HasQuiet { get; private set; }

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext) =>
        MutedOrigins?.All(static origin => origin is { Length: > 0 and <= 64 } && !origin.Any(char.IsControl)) is false
            ? [new ValidationResult("Each origin must have 1 to 64 characters, in one line.", [nameof(MutedOrigins)])]
            : [];

    internal PushPreferences ToPreferences() =>
        new([.. (MutedOrigins ?? []).Distinct(StringComparer.Ordinal)], Quiet?.ToHours());
}

/// <summary>A partial update of a device. Omitted properties are left unchanged.</summary>
public sealed class DeviceChange : PreferenceChange
{
    /// <summary>The device's new name. Null or an empty string removes the name.</summary>
    [StringLength(100), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)]
    public string? Name
    {
        get;
        set => field = value?.Trim() ?? "";
    }

    /// <summary>Whether the device receives notifications.</summary>
    public bool? On { get; set; }

    internal ChangeDevice ToCommand(string id) =>
        new(id, Name, On, HasMuted || HasQuiet ? ToPreferences() : null, KeepsMuted: !HasMuted, KeepsQuiet: !HasQuiet);
}
