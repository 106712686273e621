namespace Actors.Api.Tallying.Sources;

/// <summary>All sign-up settings of a campaign. An omitted member gets its default value.</summary>
/// <param name="IsListed">Whether the public home page lists the event while it is published.</param>
/// <param name="Limit">The places of an event without sessions, or null for no limit. All tickets count.</param>
/// <param name="MaxPlaces">The most places in one sign-up, from 1 to 20.</param>
/// <param name="OpensAt">An ISO 8601 time, by default in the event's time zone. Null opens sign-up at once.</param>
/// <param name="ClosesAt">Such a time, or the last day. Sign-up closes at the latest when the event ends.</param>
/// <param name="OfferHours">How long a place is offered to a waiting person, from 1 to 168.</param>
/// <param name="AllowsCertificates">Whether attendees get a certificate of attendance, also without a page.</param>
/// <param name="Types">The ticket types that the public can choose. If there are none, tickets get no type.</param>
/// <param name="Questions">At most three questions.</param>
/// <param name="MaxUpcomingPlaces">
/// The most upcoming places of one address, from <c>maxPlaces</c> to 200. Null means <c>maxPlaces</c>, or three times
/// as many if the event has sessions.
/// </param>
/// <param name="SendsReminder">
/// Whether ticket holders get an email the day before. Null keeps the saved value, which is true for a new page.
/// </param>
/// <param name="CertificateMinDates">
/// How many dates a person must have attended to get a certificate, from 1 to 1,000. Null keeps the saved value.
/// </param>
public sealed record SignUpSettingsBody(
    bool IsPublished = false,
    bool IsListed = false,
    int? Limit = null,
    int MaxPlaces = 4,
    string? OpensAt = null,
    string? ClosesAt = null,
    bool HasWaitingList = true,
    int OfferHours = 24,
    bool AllowsCertificates = false,
    IReadOnlyList<SignUpType>? Types = null,
    IReadOnlyList<SignUpQuestion>? Questions = null,
    int? MaxUpcomingPlaces = null,
    bool? SendsReminder = null,
    int? CertificateMinDates = null
)
{
    internal const int MaxCertificateDates = 1_000;

    /// <summary>Returns the request that saves the settings as they are, apart from ticket types that are gone.</summary>
    internal static SignUpSettingsBody From(SignUpSettings saved, EntryRules rules) =>
        new(
            saved.IsPublished,
            saved.IsListed,
            saved.Limit,
            saved.MaxPlaces,
            Times.Format(saved.OpensAt),
            Times.Format(saved.ClosesAt),
            saved.HasWaitingList,
            saved.OfferHours,
            saved.AllowsCertificates,
            [.. saved.Types.Where(offer => rules.FindType(offer.Id) is not null)],
            saved.Questions,
            saved.MaxUpcomingPlaces,
            saved.SendsReminder
        );

    /// <exception cref="ProblemException">The number is out of range.</exception>
    internal static int ParseCertificateMinDates(int count)
    {
        EnsureRange("certificateMinDates", count, min: 1, MaxCertificateDates);
        return count;
    }

    /// <exception cref="ProblemException">A value is not valid.</exception>
    internal SignUpSettings Parse(SignUpSettings saved, EntryRules rules)
    {
        EnsureRange("limit", Limit, min: 0, SignUpLimits.MaxLimit);
        EnsureRange("maxPlaces", MaxPlaces, min: 1, SignUpLimits.MaxPlacesPerSignUp);
        EnsureRange("maxUpcomingPlaces", MaxUpcomingPlaces, min: 1, SignUpLimits.MaxUpcomingPlaces);
        if (MaxUpcomingPlaces < MaxPlaces)
        {
            throw ProblemException.ForField(
                "maxUpcomingPlaces",
                Translatable(
                    "The maximum per sign-up ({max}) exceeds the maximum per email address. Change one of them.",
                    MaxPlaces
                )
            );
        }

        EnsureRange("offerHours", OfferHours, min: 1, SignUpLimits.MaxOfferHours);
        var opensAt = ParseTime("opensAt", OpensAt, rules);
        var closesAt = ParseTime("closesAt", ClosesAt, rules, isEnd: true);
        if (closesAt <= opensAt)
        {
            throw ProblemException.ForField("closesAt", Translatable("Sign-up must close after it opens."));
        }

        return new(IsPublished, IsListed, Limit, MaxPlaces, opensAt, closesAt, HasWaitingList, OfferHours)
        {
            AllowsCertificates = AllowsCertificates,
            CertificateMinDates = ParseCertificateMinDates(CertificateMinDates ?? saved.CertificateMinDates),
            MaxUpcomingPlaces = MaxUpcomingPlaces,
            SendsReminder = SendsReminder ?? saved.SendsReminder,
            Types = ParseTypes(rules),
            Questions = ParseQuestions(),
        };
    }

    private static DateTimeOffset? ParseTime(string field, string? text, EntryRules rules, bool isEnd = false) =>
        string.IsNullOrEmpty(text) ? null : EntryRulesParser.ParseTime(field, text, rules.Event, isEnd);

    private static void EnsureRange(string field, int? value, int min, int max)
    {
        if (value < min || value > max)
        {
            throw ProblemException.ForField(field, Translatable("Enter a number from {min} to {max}.", min, max));
        }
    }

    private ImmutableArray<SignUpType> ParseTypes(EntryRules rules)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (index, type) in (Types ?? []).Index())
        {
            if (type is null || rules.FindType(type.Id) is null || !seen.Add(type.Id))
            {
                throw ProblemException.ForField(
                    $"types[{index}].id",
                    Translatable("Choose ticket types of this event, each only once.")
                );
            }

            EnsureRange($"types[{index}].limit", type.Limit, min: 0, SignUpLimits.MaxLimit);
        }

        return [.. Types ?? []];
    }

    private ImmutableArray<SignUpQuestion> ParseQuestions()
    {
        var questions = new List<SignUpQuestion>();
        foreach (var question in Questions ?? [])
        {
            var text = question?.Text.Trim() ?? "";
            var isValid = text.Length <= SignUpLimits.MaxQuestionLength && TextRules.IsValidName(text);
            var isRepeated = questions.Exists(other => other.Text == text);
            if (question is null || !isValid || isRepeated || questions.Count == SignUpLimits.MaxQuestions)
            {
                throw ProblemException.ForField(
                    $"questions[{questions.Count}].text",
                    Translatable(
                        "Enter up to {max} different questions, each on one line of at most {length} characters.",
                        SignUpLimits.MaxQuestions,
                        SignUpLimits.MaxQuestionLength
                    )
                );
            }

            questions.Add(ParseChoices(question with { Text = text }, questions.Count));
        }

        return [.. questions];
    }

    private static SignUpQuestion ParseChoices(SignUpQuestion question, int index)
    {
        var trimmed = question with { Choices = [.. question.Choices.Select(choice => choice?.Trim() ?? "")] };
        if (!SignUpAnswers.HasValidChoices(trimmed))
        {
            throw ProblemException.ForField(
                $"questions[{index}].choices",
                Translatable(
                    "A choice needs 2 to {max} different answers of up to {length} characters. Other kinds have none.",
                    SignUpLimits.MaxChoices,
                    SignUpLimits.MaxChoiceLength
                )
            );
        }

        return trimmed;
    }
}
