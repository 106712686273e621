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
    /// <summary>Reads the fields. Those that are missing get the values of a new form.</summary>
    public static SignUpInput Read(IFormCollection form, SignUpSettings settings)
    {
        return new(
            Find("name") ?? "",
            Find("email") ?? "",
            settings.Types.IsEmpty ? null : Find("type"),
            int.TryParse(Find("places") ?? "1", CultureInfo.InvariantCulture, out var places) ? places : 0,
            [.. settings.Questions.Select((_, index) => Find(GetAnswerField(index)) ?? "")],
            Guid.TryParse(Find("nonce"), out var nonce) ? nonce : Guid.NewGuid(),
            Find("questions") ?? HashQuestions(settings)
        );

        // A pasted text can contain tabs, which the visitor cannot see.
        string? Find(string field) => form[field].FirstOrDefault()?.Replace('\t', ' ').Trim();
    }

    public static string GetAnswerField(int index) => string.Create(CultureInfo.InvariantCulture, $"answer{index + 1}");

    /// <summary>A party above a limit would wait forever. A limit of zero only collects a waiting list.</summary>
    public static int GetMaxPlaces(SignUpSettings settings, string? type)
    {
        var typeLimit = settings.Types.FirstOrDefault(offered => offered.Id == type)?.Limit;
        int[] limits = [settings.MaxPlaces, settings.Limit ?? 0, typeLimit ?? 0];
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
    public List<PublicFormError> Validate(SignUpSettings settings, EntryRules rules, Language language)
    {
        List<PublicFormError> errors = [];
        if (!SignUpRules.IsValidName(Name) || !TextRules.HasVisibleCharacter(Name))
        {
            errors.Add(
                new("name", language.L("Enter your name, in up to {max} characters.", SignUpLimits.MaxNameLength))
            );
        }

        errors.AddRange(ValidateEmail(Email, language));
        if (!settings.Types.IsEmpty && !SignUpPageRules.GetOfferedTypes(settings, rules).Any(type => type.Id == Type))
        {
            errors.Add(new("type", language.L("Choose one of these ticket types.")));
        }

        var maxPlaces = GetMaxPlaces(settings, Type);
        if (Places < 1 || Places > maxPlaces)
        {
            errors.Add(new("places", language.L("Choose a number of places from 1 to {max}.", maxPlaces)));
        }

        errors.AddRange(SignUpQuestionFields.Validate(settings.Questions, Answers, language));
        return errors;
    }

    /// <summary>A form sent twice has one ID, and a corrected one has another. No client can choose it.</summary>
    public SubmitSignUp ToCommand(CertificateSecret secret, string caller, Language language)
    {
        var id = secret.GetAttendeeId($"sign-up-form:{JsonSerializer.Serialize(this)}");
        return new(id, Name, Email, Type, Places, Answers, caller, language.Code);
    }
}
