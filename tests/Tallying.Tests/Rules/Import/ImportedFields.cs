namespace Actors.Tallying.Tests.Rules;

/// <summary>Describes what an import has stored on a ticket.</summary>
internal static class ImportedFields
{
    public static string JoinFieldValues(CertificateInfo person) =>
        string.Join(
            '|',
            person
                .Data.Concat(
                    TextPairExtensions.SetField([], HolderKeys.Email, person.Email is "" ? person.Recipient : "")
                )
                .Concat(person.Metadata)
                .Where(entry => entry.Key is not (HolderKeys.GivenName or HolderKeys.Surname))
                .Select(entry => entry.Value)
        );
}
