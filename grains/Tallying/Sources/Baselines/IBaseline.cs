namespace Actors.Tallying.Sources;

/// <summary>What a file or shop last said about one ticket. Only hashes are stored, so values cannot be read.</summary>
internal interface IBaseline<in TField>
{
    bool Knows(TField field);

    bool Has(TField field, string value);
}
