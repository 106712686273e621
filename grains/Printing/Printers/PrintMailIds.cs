namespace Actors.Printing;

/// <summary>Builds the IDs of the emails that printing sends, so that an erasure can find a member's emails.</summary>
public static class PrintMailIds
{
    public static string Create(long member, Guid mail) => $"{GetPrefix(member)}{mail:N}";

    internal static string GetPrefix(long member) => $"print-member-{member}-";
}
