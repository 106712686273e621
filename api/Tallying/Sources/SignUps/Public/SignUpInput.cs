namespace Actors.Api.Tallying.Sources;

/// <summary>What a visitor has entered in the sign-up form, valid or not.</summary>
/// <param name="Nonce">A random value for each displayed form.</param>
/// <param name="Questions">The hash of the questions that the form showed.</param>
public sealed record SignUpInput(
    string Name,
    string Email,
    string? Type,
    int Places,
    ImmutableArray<string> Answers,
    Guid Nonce,
    string Questions
)
{
    public ImmutableArray<Guid> Sessions { get; init; } = [];

    /// <inheritdoc cref="SubmitSignUp.OtherNames"/>
    public ImmutableArray<string> OtherNames { get; init; } = [];

    /// <inheritdoc cref="SubmitSignUp.Disclosed"/>
    public ImmutableArray<int> Disclosed { get; init; } = [];

    /// <summary>Reads the fields. Those that are missing get the values of a new form.</summary>
    public static SignUpInput Read(IFormCollection form, SignUpSettings settings)
    {
        var places = int.TryParse(Find("places") ?? "1", CultureInfo.InvariantCulture, out var number) ? number : 0;
        var otherNames = Enumerable
            .Range(0, SignUpLimits.MaxPlacesPerSignUp - 1)
            .Select(index => Find(GetOtherNameField(index)) ?? "")
            .Where(name => name.Length > 0)
            .ToImmutableArray();

        // Every named person needs a place, even if the visitor has overlooked their number.
        return new(
            Find("name") ?? "",
            BidiText.RemoveMarks(Find("email") ?? "").Trim(),
            settings.Types.IsEmpty ? null : Find("type"),
            otherNames.IsEmpty ? places : Math.Max(places, otherNames.Length + 1),
            [.. settings.Questions.Select((_, index) => Find(GetAnswerField(index)) ?? "")],
            Guid.TryParse(Find("nonce"), out var nonce) ? nonce : Guid.NewGuid(),
            Find("questions") ?? HashQuestions(settings)
        )
        {
            Sessions =
            [
                .. form["session"].Select(text => Guid.TryParse(text, out var id) ? id : Guid.Empty).Distinct(),
            ],
            OtherNames = otherNames,
            Disclosed =
            [
                .. Enumerable
                    .Range(0, settings.Questions.Length)
                    .Where(index => Find(GetAudienceField(index)) is not null),
            ],
        };

        // A pasted text can contain tabs, which the visitor cannot see.
        string? Find(string field) => form[field].FirstOrDefault()?.Replace('\t', ' ').Trim();
    }

    public static string GetOtherNameField(int index) =>
        string.Create(CultureInfo.InvariantCulture, $"name{index + 2}");

    public static string GetAnswerField(int index) => string.Create(CultureInfo.InvariantCulture, $"answer{index + 1}");

    /// <summary>The form that changes answers has this hidden field, with the answer that was saved then.</summary>
    public static string GetShownField(int index) => $"{GetAnswerField(index)}-shown";

    /// <summary>A form has this hidden field if it named the answer's audience, which can change.</summary>
    public static string GetAudienceField(int index) => $"{GetAnswerField(index)}-audience";

    /// <summary>A party above a limit would wait forever. A limit of zero only collects a waiting list.</summary>
    public static int GetMaxPlaces(SignUpSettings settings, EventDetails details, string? type)
    {
        var typeLimit = settings.Types.FirstOrDefault(offered => offered.Id == type)?.Limit;
        var eventLimit = details.HasSessions ? null : settings.Limit;
        int[] limits =
        [
            settings.MaxPlaces,
            settings.GetUpcomingLimit(details.HasSessions),
            eventLimit ?? 0,
            typeLimit ?? 0,
        ];
        return limits.Where(limit => limit > 0).Min();
    }

    public static string HashQuestions(SignUpSettings settings)
    {
        var texts = string.Join('\n', settings.Questions.Select(question => question.Text));
        return TextHash.ToHex(texts, bytes: 8);
    }

    public static IEnumerable<PublicFormError> ValidateEmail(string email, Language language)
    {
        if (!SignUpRules.IsValidEmail(email))
        {
            yield return new("email", language.L("Enter your email address, such as name@example.org."));
        }
    }

    /// <summary>Returns the errors in the order of the fields.</summary>
    /// <param name="found">Those of the chosen sessions that exist.</param>
    public List<PublicFormError> Validate(EventVisit visit, List<EventSession> found)
    {
        var settings = visit.Event.Settings;
        var rules = visit.Context.Rules;
        var language = visit.Language;
        List<PublicFormError> errors = [];
        if (rules.Event.HasSessions && FindSessionError(visit, found) is { } sessionError)
        {
            errors.Add(new("session", sessionError));
        }

        if (!SignUpRules.IsValidName(Name) || !TextRules.HasVisibleCharacter(Name))
        {
            errors.Add(
                new("name", language.L("Enter your name, in up to {max} characters.", SignUpLimits.MaxNameLength))
            );
        }

        errors.AddRange(ValidateEmail(Email, language));
        if (!SignUpPageRules.IsOffered(Type, settings, rules) || !SignUpPageRules.IsUsable(Type, rules, visit.Now))
        {
            errors.Add(new("type", language.L("Choose one of these ticket types.")));
        }
        else if (found.Exists(session => !SignUpPageRules.IsUsable(Type, rules, visit.Now, session)))
        {
            errors.Add(new("type", language.L("This ticket type is not valid on all the dates that you chose.")));
        }

        var sessionLimits = found.Select(session => session.Places ?? 0).Where(limit => limit > 0);
        var maxPlaces = sessionLimits.Append(GetMaxPlaces(settings, rules.Event, Type)).Min();
        if (Places < 1 || Places > maxPlaces)
        {
            var advice =
                maxPlaces == 1
                    ? language.L("What you chose has room for only one person. Choose 1 place.")
                    : language.L("Choose a number of places from 1 to {max}.", maxPlaces);
            errors.Add(new("places", advice));
        }

        foreach (var (index, name) in OtherNames.Index())
        {
            if (!SignUpRules.IsValidName(name) || !TextRules.HasVisibleCharacter(name))
            {
                var text = language.L("Enter a name of up to {max} characters.", SignUpLimits.MaxNameLength);
                errors.Add(new(GetOtherNameField(index), text));
            }
        }

        errors.AddRange(SignUpQuestionFields.Validate(settings.Questions, Answers, language));
        return errors;
    }

    /// <summary>A form sent twice has one ID, and a corrected one has another. No client can choose it.</summary>
    public SubmitSignUp ToCommand(CertificateSecret secret, string caller, Language language)
    {
        var id = secret.GetAttendeeId($"sign-up-form:{JsonSerializer.Serialize(this)}");
        return new(id, Name, Email, Type, Places, Answers, caller, language.Code)
        {
            Sessions = Sessions,
            OtherNames = OtherNames,
            Disclosed = Disclosed,
        };
    }

    private string? FindSessionError(EventVisit visit, List<EventSession> found)
    {
        var language = visit.Language;
        if (Sessions.IsEmpty)
        {
            return language.L("Choose when you want to come.");
        }

        if (Sessions.Length > SignUpLimits.MaxSessionsPerForm)
        {
            return language.L("Choose at most {max} at a time.", SignUpLimits.MaxSessionsPerForm);
        }

        if (found.Count(session => !session.IsCalledOff && visit.Now < session.End) < Sessions.Length)
        {
            return language.L("A date that you chose is no longer available. Check your choice.");
        }

        var settings = visit.Event.Settings;
        return Sessions.Length > 1 && (long)Places * Sessions.Length > settings.GetUpcomingLimit(hasSessions: true)
            ? SignUpRefusals.DescribeLimit(settings, visit.Details, language)
            : null;
    }
}
