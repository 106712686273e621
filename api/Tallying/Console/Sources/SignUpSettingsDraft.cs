namespace Actors.Api.StaffConsole.Tallying.Sources;

/// <summary>The values of the form for sign-up settings. Times are in the event's time zone.</summary>
internal sealed class SignUpSettingsDraft(SignUpSettings saved, EntryRules rules)
{
    public bool IsListed { get; set; } = saved.IsListed;

    public int? Limit { get; set; } = saved.Limit;

    public int MaxPlaces { get; set; } = saved.MaxPlaces;

    public int? MaxUpcomingPlaces { get; set; } = saved.MaxUpcomingPlaces;

    public int DefaultUpcomingPlaces =>
        new SignUpSettings(MaxPlaces: MaxPlaces).GetUpcomingLimit(rules.Event.HasSessions);

    public bool SendsReminder { get; set; } = saved.SendsReminder;

    public DateTime? OpensAt { get; set; } = ToLocal(saved.OpensAt, rules);

    public DateTime? ClosesAt { get; set; } = ToLocal(saved.ClosesAt, rules);

    public bool HasWaitingList { get; set; } = saved.HasWaitingList;

    public int OfferHours { get; set; } = saved.OfferHours;

    public IReadOnlyList<TypeChoice> Types { get; } =
    [.. rules.Types.Select(type => new TypeChoice(type, saved.Types.FirstOrDefault(offer => offer.Id == type.Id)))];

    public IReadOnlyList<QuestionInput> Questions { get; } =
    [
        .. Enumerable
            .Range(0, SignUpLimits.MaxQuestions)
            .Select(index => new QuestionInput(saved.Questions.ElementAtOrDefault(index))),
    ];

    public SignUpSettingsBody ToBody() =>
        new(
            saved.IsPublished,
            IsListed,
            Limit,
            MaxPlaces,
            OpensAt?.ToString("s", CultureInfo.InvariantCulture),
            ClosesAt?.ToString("s", CultureInfo.InvariantCulture),
            HasWaitingList,
            OfferHours,
            saved.AllowsCertificates,
            [.. Types.Where(type => type.IsPublic).Select(type => new SignUpType(type.Id, type.Limit))],
            [.. Questions.Where(input => input.IsUsed).Select(input => input.ToQuestion())],
            MaxUpcomingPlaces,
            SendsReminder
        );

    private static DateTime? ToLocal(DateTimeOffset? time, EntryRules rules) =>
        time is { } known ? TimeZones.Find(rules.Event.TimeZone).ToLocalTime(known) : null;

    /// <summary>A ticket type, which is private until it is ticked.</summary>
    internal sealed class TypeChoice(TicketType type, SignUpType? offer)
    {
        public string Id => type.Id;

        public string Name => type.Name ?? type.Id;

        public bool IsPublic { get; set; } = offer is not null;

        public int? Limit { get; set; } = offer?.Limit;
    }

    /// <summary>The fields of one question.</summary>
    internal sealed class QuestionInput(SignUpQuestion? question)
    {
        public string Text { get; set; } = question?.Text ?? "";

        public bool IsRequired { get; set; } = question is { IsRequired: true };

        public SignUpQuestionKind Kind { get; set; } = question?.Kind ?? SignUpQuestionKind.Text;

        /// <summary>One possible answer on each line.</summary>
        public string Choices { get; set; } = string.Join('\n', question?.Choices ?? []);

        public bool IsUsed => !string.IsNullOrWhiteSpace(Text);

        public SignUpQuestion ToQuestion()
        {
            var lines = Choices.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            return new(Text, IsRequired, Kind) { Choices = Kind == SignUpQuestionKind.Choice ? [.. lines] : [] };
        }
    }
}
