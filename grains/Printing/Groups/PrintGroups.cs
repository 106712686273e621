namespace Actors.Printing;

/// <summary>The group under which a print is reported. Unlike the member, it survives anonymisation.</summary>
public static class PrintGroups
{
    /// <summary>Stands for the members who have no group. The IDs of groups start at 1.</summary>
    public const long None = 0;

    public const long Guests = -1;

    /// <summary>Returns the SQL for the present group of a quota account. It gives NULL for no account.</summary>
    internal static string SelectSql(string account) =>
        $"""
            (CASE WHEN CAST({account} AS bigint) = {GuestAccount.Id} THEN {Guests} WHEN {account} IS NOT NULL
              THEN coalesce((SELECT group_id FROM print_limit WHERE print_limit.member = {account}), {None}) END)
            """;
}
