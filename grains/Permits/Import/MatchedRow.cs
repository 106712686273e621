using Actors.Importing;

namespace Actors.Permits;

/// <summary>A row for a stored permit. The steps of <see cref="PermitUpdates"/> note their decisions in it.</summary>
internal sealed class MatchedRow(PlannedPermit planned, KnownPermit permit)
{
    public PlannedPermit Planned { get; } = planned;

    public KnownPermit Permit { get; } = permit;

    public int Line => Planned.Row.Source.Line;

    public PermitTerm Term => Planned.Entry.GetTerm();

    public TermAction Action { get; set; }

    /// <summary>The stored term that the row's dates correct, or may correct until that is decided, or null.</summary>
    public PermitTerm? CorrectedTerm { get; set; }

    /// <summary>The fields whose values the row supplies. Only the row with a permit's latest term has any.</summary>
    public ImmutableArray<string> Fields { get; set; } = [];

    /// <summary>Whether the permit has a later term, and that of the row has ended.</summary>
    public bool IsPast { get; set; }

    public bool IsTransfer => Planned.IsNewHolder && !IsPast;

    /// <summary>The differences from the permit that may be staff's work.</summary>
    public ImmutableArray<PermitDifference> Differences { get; set; } = [];

    /// <summary>The <see cref="Differences"/> in which the permit keeps what it has.</summary>
    public ImmutableArray<PermitDifference> Kept { get; set; } = [];

    public void Keep(PermitDifference difference)
    {
        Kept = Kept.Add(difference);
        if (difference.Field is null)
        {
            Action = TermAction.Keep;
            CorrectedTerm = null;
        }
    }
}

/// <summary>What a row's dates do to the terms of its permit.</summary>
internal enum TermAction
{
    /// <summary>They become a term, in place of those that they correct, lengthen or shorten.</summary>
    Put,

    /// <summary>The stored terms stay, and the days that they lack are added.</summary>
    Extend,
    Keep,
}

/// <summary>A value in which a row differs from its permit.</summary>
/// <param name="Field">The name of the field, or null for the term.</param>
internal sealed record PermitDifference(string? Field, DifferenceOrigin Origin, ImportChange Change);

/// <summary>Why a row's value is not simply taken.</summary>
internal enum DifferenceOrigin
{
    /// <summary>Staff have changed the value, and the file says what it said before.</summary>
    Here,
    Both,

    /// <summary>No import is known to have set the value, and the file has another.</summary>
    Unknown,

    /// <summary>The cell is empty, but the stored value may have been entered by staff.</summary>
    UnknownAndEmpty,
}
