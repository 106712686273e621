namespace Actors.Api.Tallying;

/// <summary>The wording of a campaign's QR code emails until staff write their own.</summary>
internal static class DefaultCodeMail
{
    /// <summary>The text in a subject or message that the mailer replaces with each attendee's name.</summary>
    public const string NamePlaceholder = "{name}";

    public static string GetSubject(Language language, string campaignName) =>
        language.L("{event}: entry code for {name}", campaignName, NamePlaceholder);

    public static string GetText(Language language, string campaignName) =>
        language.L(
            "Hello {name},\n\nHere is your personal code for {event}. Show the attached QR code at the entrance, on your phone or on paper.",
            NamePlaceholder,
            campaignName
        );
}
