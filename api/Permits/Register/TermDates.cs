namespace Actors.Api.Permits;

/// <summary>A period for which a permit is granted or renewed.</summary>
/// <param name="Starts">The first valid day.</param>
/// <param name="Ends">
/// The last valid day. In a response, null means that there is none. In a request, it stands for the kind's usual length.
/// </param>
internal sealed record TermDates(DateOnly Starts, DateOnly? Ends = null)
{
    public static TermDates From(PermitTerm term) => new(term.Starts, PermitTerm.HideNoEnd(term.Ends));

    /// <summary>Returns the term of a response.</summary>
    public PermitTerm ToTerm() => new(Starts, Ends ?? PermitTerm.NoEnd);
}
