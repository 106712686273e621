namespace Actors.Tallying.Sources;

/// <summary>Which settings and forms of sign-up are valid.</summary>
public static class SignUpRules
{
    /// <summary>Returns a deadline, or the event's end if that is earlier. Nothing can be confirmed later.</summary>
    public static DateTimeOffset LimitToEvent(DateTimeOffset deadline, EntryRules rules) =>
        EventHours.GetEventWindow(rules) is { } window && window.Until < deadline ? window.Until : deadline;

    /// <summary>Returns whether a waiting party can still get an offer.</summary>
    public static bool HasOffers(string? type, EventSession? session, EntryRules rules, DateTimeOffset now) =>
        !rules.Event.IsCalledOff
        && (session is null ? !rules.Event.HasSessions : !session.IsCalledOff)
        && now < OfferTimes.For(session, rules).End
        && SignUpPageRules.IsUsable(type, rules, now, session);

    public static bool IsValid(SignUpSettings settings) =>
        IsValidLimit(settings.Limit)
        && settings.MaxPlaces is >= 1 and <= SignUpLimits.MaxPlacesPerSignUp
        && !(settings.MaxUpcomingPlaces < settings.MaxPlaces)
        && settings.MaxUpcomingPlaces is null or <= SignUpLimits.MaxUpcomingPlaces
        && settings.OfferHours is >= 1 and <= SignUpLimits.MaxOfferHours
        && !(settings.ClosesAt <= settings.OpensAt)
        && settings.Types.Length <= EntryRules.MaxTypes
        && settings.Types.All(type => IsValidLimit(type.Limit))
        && settings.Types.DistinctBy(type => type.Id, StringComparer.Ordinal).Count() == settings.Types.Length
        && settings.Questions.Length <= SignUpLimits.MaxQuestions
        && settings.Questions.All(SignUpAnswers.HasValidChoices)
        && settings.Questions.All(question => IsLine(question.Text, SignUpLimits.MaxQuestionLength, isRequired: true));

    public static bool IsValid(SubmitSignUp form, SignUpSettings settings, EntryRules rules) =>
        IsValidName(form.Name)
        && IsValidEmail(form.Email)
        && form.Places >= 1
        && form.Places <= settings.MaxPlaces
        && form.OtherNames.Length < form.Places
        && form.OtherNames.All(IsValidName)
        && form.Sessions.Length <= SignUpLimits.MaxSessionsPerForm
        && form.Places * Math.Max(1, form.Sessions.Length) <= settings.GetUpcomingLimit(!form.Sessions.IsEmpty)
        && SignUpPageRules.IsOffered(form.Type, settings, rules)
        && SignUpAnswers.AreValid(settings, form.Answers);

    public static bool IsValidName(string name) => IsLine(name, SignUpLimits.MaxNameLength, isRequired: true);

    /// <summary>Accepts only a bare address, because a display name would carry a stranger's text.</summary>
    public static bool IsValidEmail(string email) =>
        IsLine(email, SignUpLimits.MaxEmailLength, isRequired: true)
        && email.AsSpan().Trim().IndexOfAny("<(\" ") < 0
        && Recipients.GetKey(email).Split('@') is [var user, var domain]
        && IsPlainUser(user)
        && IsDomainName(domain);

    /// <summary>Returns what the aliases of a valid address share: no plus tag, and no dots at Gmail.</summary>
    public static string GetMailbox(string email)
    {
        var address = Recipients.GetKey(email);
        var at = address.LastIndexOf('@');
        var user = address[..at].Split('+')[0];
        return address[at..] is "@gmail.com" or "@googlemail.com"
            ? $"{user.Replace(".", "", StringComparison.Ordinal)}@gmail.com"
            : user + address[at..];
    }

    /// <summary>Returns the keyed hash of <see cref="GetMailbox"/> by which places are counted.</summary>
    internal static string HashMailbox(CertificateSecret secret, string email) =>
        secret.HashForSignUp($"mailbox:{GetMailbox(email)}");

    /// <summary>Mail servers resolve routes and encoded words, which would give a mailbox endless aliases.</summary>
    private static bool IsPlainUser(string user) =>
        user.Length <= SignUpLimits.MaxEmailUserLength && user.AsSpan().IndexOfAny("%!?|") < 0;

    /// <summary>An IP address or a bare host name would reach into the mail server's own network.</summary>
    private static bool IsDomainName(string domain) =>
        !domain.StartsWith('[') && domain.Split('.') is [_, .., [>= 'a' and <= 'z', ..]];

    private static bool IsValidLimit(int? limit) => limit is null or (>= 0 and <= SignUpLimits.MaxLimit);

    internal static bool IsLine(string text, int maxLength, bool isRequired) =>
        text.Length <= maxLength && !text.Any(char.IsControl) && !(isRequired && string.IsNullOrWhiteSpace(text));
}
