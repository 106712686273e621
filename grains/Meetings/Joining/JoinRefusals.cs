namespace Actors.Meetings;

/// <summary>Where and how BigBlueButton reports that it refused a join (<c>errorRedirectUrl</c>).</summary>
public static class JoinRefusals
{
    /// <summary>Returns the path to which BigBlueButton sends a refused browser.</summary>
    public static string GetPath(Guid meeting) => $"/meeting/{meeting:D}/refused";

    /// <summary>Reads the query parameter <c>errors</c>. Returns null if it is not one of BigBlueButton's.</summary>
    /// <param name="errors">A JSON array of objects with a <c>key</c> and a <c>message</c>. It is not signed.</param>
    public static JoinRefusal? Parse(string? errors) =>
        FindKey(errors ?? "") switch
        {
            null => null,
            "maxParticipantsReached" => JoinRefusal.Full,
            "meetingForciblyEnded" or "mismatchCreateTime" or "mismatchCreateTimeParam" => JoinRefusal.Ended,
            "guestDeniedAccess" or "guestDeny" => JoinRefusal.Denied,

            // This includes an unknown conference, because the server confirmed it just before the join.
            _ => JoinRefusal.ServerFault,
        };

    private static string? FindKey(string errors)
    {
        try
        {
            return JsonSerializer.Deserialize<BbbError?[]>(errors, JsonSerializerOptions.Web)?.FirstOrDefault()?.Key;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private sealed record BbbError(string? Key);
}
