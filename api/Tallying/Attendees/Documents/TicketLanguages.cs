namespace Actors.Api.Tallying.Attendees;

/// <summary>The languages in which tickets can be shown and sent.</summary>
internal static class TicketLanguages
{
    public static LocalizableText Describe() =>
        Translatable("Tickets are available in these languages: {list}.", string.Join(", ", Languages.All));
}
