namespace Actors.Api.Tallying.Sources;

/// <summary>Counts the people whom a new date, time or place concerns.</summary>
/// <param name="Emails">The number of emails, which is one for each address.</param>
/// <param name="WithoutAddress">The tickets whose holders no email can reach.</param>
/// <param name="HasMailServer">Whether emails can be sent.</param>
public sealed record NoticeAudience(int Emails, int WithoutAddress, bool HasMailServer)
{
    internal bool IsReachable => Emails > 0 && HasMailServer;
}
