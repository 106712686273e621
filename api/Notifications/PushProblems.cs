using System.Buffers;
using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Notifications;

/// <summary>What the routes of notifications refuse.</summary>
internal static class PushProblems
{
    public static readonly Problem UserTokenNeeded = new("user_token_needed", 401, "A user's token is needed.");
    public static readonly Problem UserTokenExpired = new(
        "user_token_expired",
        401,
        "The user's token has expired; the portal makes a new one."
    );
    public static readonly Problem DeviceTokenOnly = new(
        "device_token_only",
        403,
        "A device's token is good for that device alone."
    );
    public static readonly Problem DeviceUnknown = new("device_unknown", 404, "The user has no such device.");
    public static readonly Problem NotificationUnknown = new(
        "notification_unknown",
        404,
        "There is no such notification."
    );
    public static readonly Problem DeviceOff = new("device_off", 409, "The device is switched off.");
    public static readonly Problem EndpointTaken = new(
        "endpoint_taken",
        409,
        "Another user has this endpoint with another auth secret."
    );
    public static readonly Problem NotUnique = new("not_unique", 409, "This id belongs to another notification.");
    public static readonly Problem TooOften = new("too_often", 429, "A device can be tested five times a minute.");

    public static IResult Of(NotificationStatus status, Problem unknown) =>
        status switch
        {
            NotificationStatus.Done => Results.NoContent(),
            NotificationStatus.Off => DeviceOff.ToResult(),
            NotificationStatus.TooOften => TooOften.ToResult(),
            _ => unknown.ToResult(),
        };
}

/// <summary>Ids as callers write them.</summary>
internal static class Ids
{
    private static readonly SearchValues<char> s_characters = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
    );

    public static bool IsMessage(ReadOnlySpan<char> id) =>
        id.Length is > 0 and <= 64 && !id.ContainsAnyExcept(s_characters);

    /// <summary>Whether a notification may have this id: its message's, or that, a point and a hash.</summary>
    public static bool IsNotification(string id)
    {
        var end = id.IndexOf('.', StringComparison.Ordinal);
        return end < 0
            ? IsMessage(id)
            : IsMessage(id.AsSpan(0, end)) && id.Length - end - 1 == 16 && IsMessage(id.AsSpan(end + 1));
    }

    /// <summary>
    /// A portal's id in the route. The server leaves %2F as it is, so that an id with a slash could not be told from one with
    /// those three characters: then it is read from what was sent, but for a target in absolute form (RFC 9112, 3.2.2), of which the
    /// server decodes everything. Null when it cannot be the id of a user or group.
    /// </summary>
    public static string? FromRoute(HttpContext http)
    {
        var id = (string)http.Request.RouteValues["id"]!;
        var target = http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        if (id.Contains("%2F", StringComparison.OrdinalIgnoreCase) && target.StartsWith('/'))
        {
            id = Uri.UnescapeDataString(
                target.Split('?')[0].Split('/')[Array.IndexOf(http.Request.Path.Value!.Split('/'), id)]
            );
        }

        return IsUser(id) ? id : null;
    }

    /// <exception cref="ProblemException">It cannot be the id of a user or group.</exception>
    public static string Checked(string? id) =>
        IsUser(id)
            ? id!
            : throw new ProblemException(Problem.Invalid, "An id has 1 to 128 characters in one line.")
            {
                French = "Un identifiant compte 1 à 128 caractères, sur une ligne.",
            };

    /// <summary>Whether a portal's id of a user or group can be taken.</summary>
    public static bool IsUser(string? id) => id is { Length: > 0 and <= 128 } && !id.Any(char.IsControl);
}
