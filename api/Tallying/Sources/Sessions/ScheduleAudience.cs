namespace Actors.Api.Tallying.Sources;

/// <summary>Counts the people affected by a move or a call-off.</summary>
/// <param name="Tickets">The tickets for these sessions, or for the event, that are neither revoked nor over.</param>
/// <param name="Waiting">The sign-ups that are on the waiting list or have an offer.</param>
/// <param name="Emails">The number of emails, which is one for each address.</param>
/// <param name="WithoutAddress">The tickets whose holders no email can reach.</param>
/// <param name="HasMailServer">Whether emails can be sent.</param>
/// <param name="EverySession">The tickets for every session whose holders are expected. They stay valid.</param>
/// <param name="NotChosen">
/// The expected tickets for which no one chose between every session and any session. They stay valid, and get an email
/// unless <c>notifyNotChosen</c> is false.
/// </param>
/// <param name="NotChosenEmails">The part of <c>emails</c> that is only for those tickets.</param>
/// <param name="NotChosenWithoutAddress">The part of <c>withoutAddress</c> that is those tickets.</param>
public sealed record ScheduleAudience(
    int Tickets,
    int Waiting,
    int Emails,
    int WithoutAddress,
    bool HasMailServer,
    int EverySession,
    int NotChosen,
    int NotChosenEmails,
    int NotChosenWithoutAddress
)
{
    internal static ScheduleAudience Count(IReadOnlyList<Addressee> people, bool hasMailServer)
    {
        var notChosen = people.Where(person => person.Scope is SessionScope.NotChosen).ToList();
        var others = people.Where(person => person.Scope is not SessionScope.NotChosen).ToList();
        return new(
            Tickets: people.Count(person => person is { IsWaiting: false, Scope: null }),
            Waiting: people.Count(person => person.IsWaiting),
            Emails: CountEmails(people),
            WithoutAddress: people.Count(person => person.Recipient.Length == 0),
            hasMailServer,
            EverySession: people.Count(person => person.Scope is SessionScope.Every),
            NotChosen: notChosen.Count,
            NotChosenEmails: CountEmails(people) - CountEmails(others),
            NotChosenWithoutAddress: notChosen.Count(person => person.Recipient.Length == 0)
        );
    }

    internal int GetEmails(bool notifiesNotChosen) => Emails - (notifiesNotChosen ? 0 : NotChosenEmails);

    internal int GetWithoutAddress(bool notifiesNotChosen) =>
        WithoutAddress - (notifiesNotChosen ? 0 : NotChosenWithoutAddress);

    private static int CountEmails(IEnumerable<Addressee> people) =>
        people.Select(person => person.Recipient).Distinct(StringComparer.Ordinal).Count(key => key.Length > 0);
}
