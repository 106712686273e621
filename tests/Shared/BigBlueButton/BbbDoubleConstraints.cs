using Microsoft.AspNetCore.Http;

namespace Actors.TestKit;

/// <summary>The constraints of BigBlueButton's request classes <c>CreateMeeting</c> and <c>JoinMeeting</c>.</summary>
internal static class BbbDoubleConstraints
{
    /// <summary>Returns the name of the first invalid parameter, or null.</summary>
    public static string? FindViolation(IQueryCollection query) =>
        query.Keys.FirstOrDefault(name => !IsValid(name, query[name].ToString().Trim()));

    private static bool IsValid(string name, string value) =>
        name switch
        {
            "meetingID" => value.Length is >= 2 and <= 256 && !value.Contains(',', StringComparison.Ordinal),
            "attendeePW" or "moderatorPW" or "password" => value.Length is >= 2 and <= 64,
            "voiceBridge" or "createTime" => value is "" || long.TryParse(value, CultureInfo.InvariantCulture, out _),
            "record" or "isBreakoutRoom" or "guest" or "auth" => IsBoolean(value),
            _ => true,
        };

    private static bool IsBoolean(string value) => value is "true" or "false" or "True" or "False" or "0" or "1";
}
