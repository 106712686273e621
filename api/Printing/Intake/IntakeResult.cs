namespace Actors.Api.Printing;

/// <summary>The result of a <see cref="FileIntake"/> step: either the file or the reason for rejecting it.</summary>
internal sealed record IntakeResult(PrintFileInfo? File, PrintResult? Rejection = null)
{
    public static IntakeResult Rejected(PrintResult rejection) => new(File: null, rejection);

    public static IntakeResult Rejected(Problem problem) => Rejected(new PrintResult(problem));
}
