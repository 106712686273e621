namespace Actors.Tallying.Sources;

/// <summary>Tells a change in a file or shop from an edit by staff.</summary>
internal static class ThreeWayComparison
{
    /// <summary>Compares both sides with the baseline. A missing value is an empty string.</summary>
    public static ChangeOrigin FindOrigin<TField>(
        IBaseline<TField> baseline,
        TField field,
        string here,
        string inSource
    )
    {
        if (!baseline.Knows(field))
        {
            return here.Length == 0 ? ChangeOrigin.Source : ChangeOrigin.Unknown;
        }

        if (baseline.Has(field, here))
        {
            return ChangeOrigin.Source;
        }

        return baseline.Has(field, inSource) ? ChangeOrigin.Here : ChangeOrigin.Both;
    }
}
