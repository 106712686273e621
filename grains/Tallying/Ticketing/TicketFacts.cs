namespace Actors.Tallying.Ticketing;

/// <summary>The fields of a ticket that are shown as a label and a text, in the console and in a data export.</summary>
public static class TicketFacts
{
    public static TicketFact[] List(CertificateInfo ticket) =>
        [new("note", Translatable("Note for the door"), ticket.Note), .. DescribeScope(ticket.Scope)];

    private static TicketFact[] DescribeScope(SessionScope scope) =>
        SessionScopes.Format(scope) is { } name
            ? [new("sessions", Translatable("Session"), name, SessionScopes.GetLabel(scope))]
            : [];
}

/// <summary>One field of a ticket, as people read it.</summary>
/// <param name="Name">The property name in a machine-readable export.</param>
/// <param name="Value">The text, or null if the ticket has none.</param>
/// <param name="ValueLabel">What people read instead of the value, if that is a code.</param>
public sealed record TicketFact(string Name, LocalizableText Label, string? Value, LocalizableText? ValueLabel = null);
