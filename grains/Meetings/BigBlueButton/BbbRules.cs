namespace Actors.Meetings;

/// <summary>What BigBlueButton accepts, according to the constraints in <c>org.bigbluebutton.api.model</c>.</summary>
/// <remarks>It also restricts meeting IDs and passwords, but Actors derives those itself.</remarks>
public static class BbbRules
{
    private const int MinMeetingNameLength = 2;

    /// <summary>The documented limit, although current versions accept 256 characters.</summary>
    private const int MaxNameLength = 64;

    public static bool IsMeetingName(string name) => ToSentName(name).Length >= MinMeetingNameLength;

    /// <summary>Describes what a parameter's value must be, or returns null if the value is acceptable.</summary>
    public static string? FindUnmetRequirement(string parameter, string value) =>
        parameter switch
        {
            "record" or "isBreakoutRoom" or "guest" or "auth" when !IsBoolean(value) => "true or false",
            "voiceBridge" when !long.TryParse(value, CultureInfo.InvariantCulture, out _) => "a whole number",
            _ => null,
        };

    /// <summary>Trims the name of a meeting or person, and truncates it without splitting a surrogate pair.</summary>
    public static string ToSentName(string name)
    {
        var trimmed = name.Trim();
        if (trimmed.Length <= MaxNameLength)
        {
            return trimmed;
        }

        var length = char.IsHighSurrogate(trimmed[MaxNameLength - 1]) ? MaxNameLength - 1 : MaxNameLength;
        return trimmed[..length].TrimEnd();
    }

    private static bool IsBoolean(string value) => value.Trim() is "true" or "false" or "True" or "False" or "1" or "0";
}
