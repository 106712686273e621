namespace Actors.Tallying.Sources;

/// <summary>The sizes and periods of sign-up.</summary>
public static class SignUpLimits
{
    public const int MaxQuestions = 3;
    public const int MaxQuestionLength = 200;
    public const int MaxChoices = 12;
    public const int MaxChoiceLength = 100;
    public const int MaxUpcomingPlaces = 200;
    public const int MaxAnswerLength = 500;
    public const int MaxNameLength = 100;
    public const int MaxEmailLength = 254;
    public const int MaxEmailUserLength = 64;
    public const int MaxPlacesPerSignUp = 20;
    public const int MaxSessionsPerForm = 16;
    public const int MaxOfferHours = 168;

    /// <summary>The highest limit. It also applies to an event without one.</summary>
    public const int MaxLimit = 1_000_000;

    // The sign-up grain keeps the unconfirmed and the waiting sign-ups in memory.
    public const int MaxUnconfirmed = 5_000;
    public const int MaxWaiting = 5_000;

    /// <summary>The sign-ups for one place that a network can always make in <see cref="CallerWindow"/>.</summary>
    public const int SignUpsPerCaller = 50;

    public static TimeSpan CallerWindow { get; } = TimeSpan.FromHours(1);

    public static TimeSpan HoldTime { get; } = TimeSpan.FromMinutes(30);

    /// <summary>How long an address can be confirmed. After that, the sign-up is deleted.</summary>
    public static TimeSpan UnconfirmedLifetime { get; } = TimeSpan.FromHours(24);
}
