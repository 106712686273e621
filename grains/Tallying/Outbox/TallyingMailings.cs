namespace Actors.Tallying.Outbox;

/// <summary>The names under which a campaign's emails take turns. See <see cref="OutgoingMail.Mailing"/>.</summary>
public static class TallyingMailings
{
    private const string TicketsPrefix = "tickets/";
    private const string MessagesPrefix = "messages/";

    public static string OfTickets(string campaign) => TicketsPrefix + campaign;

    public static string OfMessages(string campaign) => MessagesPrefix + campaign;

    internal static bool Owns(string mailing) =>
        mailing.StartsWith(TicketsPrefix, StringComparison.Ordinal)
        || mailing.StartsWith(MessagesPrefix, StringComparison.Ordinal);
}
