namespace Actors.Bench.Rehearsal;

/// <summary>What a visitor was told at a door.</summary>
/// <param name="Answer">One of <see cref="Answers"/>, or <see cref="Refused"/>.</param>
/// <param name="Wait">How long the visitor waited for the answer.</param>
internal sealed record ShownAnswer(Guid Ticket, string Answer, TimeSpan Wait)
{
    /// <summary>A red screen on a phone, which stands for a wrong ticket type or a wrong day.</summary>
    public const string Refused = "refused";

    public bool Matches(string? loggedAnswer) =>
        Answer is Refused ? loggedAnswer is Answers.WrongType or Answers.WrongTime : Answer == loggedAnswer;
}
