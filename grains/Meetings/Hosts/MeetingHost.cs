namespace Actors.Meetings;

/// <summary>A host of one meeting.</summary>
/// <param name="Link">The number of the host's personal link, or 0 for the name on the shared link.</param>
/// <param name="Key">Identifies the person across meetings: a staff account's ID, or a key of the name.</param>
/// <param name="Created">When the link was created.</param>
/// <param name="StandsInFor">The ID of the staff account from which the meeting was handed over, or null.</param>
public sealed record MeetingHost(int Link, string Key, string Name, DateTimeOffset Created, string? StandsInFor = null)
{
    /// <summary>The staff role that lets an account host meetings.</summary>
    public const string StaffRole = "meetings";

    public bool IsTeamMember => StaffAccount.IsAccountId(Key);

    /// <summary>The name on the shared link may be a label such as "Front desk".</summary>
    public bool HasPersonalLink => Link != MeetingRecord.NoLink;

    public static string GetOutsideKey(string name) => $"name:{NameKey.From(ColumnText.Truncate(name))}";
}
