namespace Actors.Printing;

/// <summary>The optional protocol features that a terminal supports. A print-api terminal supports none.</summary>
/// <param name="Acknowledges">Whether the terminal acknowledges each job or command before processing it.</param>
/// <param name="Reports">Whether the terminal reports the progress of its jobs.</param>
/// <param name="HearsCancellations">Whether the terminal can be told to stop a job. Only the hub can tell it.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.abilities")]
public sealed record TerminalAbilities(bool Acknowledges, bool Reports, bool HearsCancellations = false)
{
    public static TerminalAbilities None { get; } = new(Acknowledges: false, Reports: false);
}
