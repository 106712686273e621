namespace Actors.Tallying.Sources;

/// <summary>Which settings and forms of sign-up are valid.</summary>
public static class SignUpRules
{
    /// <summary>Returns a deadline, or the event's end if that is earlier. Nothing can be confirmed later.</summary>
    public static DateTimeOffset LimitToEvent(DateTimeOffset deadline, EntryRules rules) =>
        EventHours.GetEventWindow(rules) is { } window && window.Until < deadline ? window.Until : deadline;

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
        && SignUpPageRules.IsOffered(form.Type, settings, rules)
        && form.Answers.Length == settings.Questions.Length
        && settings.Questions.Zip(form.Answers).All(pair => SignUpAnswers.IsValid(pair.First, pair.Second));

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

    /// <summary>An offer takes at most half of the remaining time, so that the next party has a chance too.</summary>
    internal static DateTimeOffset GetOfferDeadline(SignUpSettings settings, EntryRules rules, DateTimeOffset now)
    {
        var longest = TimeSpan.FromHours(settings.OfferHours);
        if (EventHours.GetEventWindow(rules) is not { } window)
        {
            return now + longest;
        }

        var left = (now < window.From ? window.From : window.Until) - now;
        var deadline = now.AddTicks(Math.Clamp(left.Ticks / 2, SignUpLimits.HoldTime.Ticks, longest.Ticks));
        return deadline < window.Until ? deadline : window.Until;
    }

    /// <summary>Returns the time that an open offer exceeds only if the event has been brought forward.</summary>
    internal static DateTimeOffset? GetLatestOfferDeadline(EntryRules rules, DateTimeOffset now)
    {
        if (EventHours.GetEventWindow(rules) is not { } window)
        {
            return null;
        }

        var soonest = now + SignUpLimits.HoldTime;
        return now < window.From ? LimitToEvent(soonest > window.From ? soonest : window.From, rules) : window.Until;
    }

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
