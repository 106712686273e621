namespace Actors.Api.Tallying.Sources;

/// <summary>Counts the people affected by a move or a call-off.</summary>
/// <param name="Tickets">The tickets that are neither revoked nor over.</param>
/// <param name="Waiting">The sign-ups that are on the waiting list or have an offer.</param>
/// <param name="Emails">The number of emails, which is one for each address.</param>
/// <param name="WithoutAddress">The tickets whose holders no email can reach.</param>
/// <param name="HasMailServer">Whether emails can be sent.</param>
public sealed record ScheduleAudience(int Tickets, int Waiting, int Emails, int WithoutAddress, bool HasMailServer)
{
    internal ScheduleAudience Add(IReadOnlyList<Addressee> people) =>
        new(
            Tickets + people.Count(person => !person.IsWaiting),
            Waiting + people.Count(person => person.IsWaiting),
            Emails + people.Select(person => person.Recipient).Distinct().Count(recipient => recipient.Length > 0),
            WithoutAddress + people.Count(person => person.Recipient.Length == 0),
            HasMailServer
        );
}
