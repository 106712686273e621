using Actors.Api.Permits;

namespace Actors.Permits.Tests.Rules;

public sealed class SourceAddressTests
{
    [Theory]
    [InlineData("")]
    [InlineData("/collections/")]
    [InlineData("/collections/dossiers")]
    [InlineData("/collections/dossiers/records/")]
    public void Kinto_AnyLevelOfTheBucket_MeansItsDossiers(string ending) =>
        Assert.Equal(
            "https://kinto.example/v1/buckets/ds/collections/dossiers/records",
            KintoAddress.GetRecordsUrl(new("https://kinto.example/v1/buckets/ds" + ending))
        );

    [Theory]
    [InlineData(" Demarche.numerique.gouv.fr ")]
    [InlineData("https://demarche.numerique.gouv.fr/api/v2/graphql")]
    public void Demarche_UsualSpelling_MeansTheSite(string text) =>
        Assert.Equal(new("https://demarche.numerique.gouv.fr"), DossierSourceRules.ParseAddress(text));
}
