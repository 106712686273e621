namespace Actors.Migrations.Tests;

public sealed class SecondSampleScannerTests : IDisposable
{
    // The seed, the slug and the first scanner are those of a real sample.
    private const string Seed = "348bb5f2-6744-4168-a23b-b6aa5d77f37a";
    private const string Slug = "sample-e6d35f484baa";
    private const string First = "reader:8e610ef5a6cc72853b37c2be2365db2e";
    private const string Second = "reader:134d6a150071082caada2787ef671bc0";

    private readonly OldDatabase _old = new("3.0/107-tallying");

    [Theory]
    [InlineData("en", "", "Your second scanner")]
    [InlineData("fr", OldDatabase.SecretPrefix, "Votre second lecteur")]
    public void Run_SampleWithOneScanner_AddsAndListsTheSecond(string language, string prefix, string name)
    {
        AddSample(language, prefix);

        _old.RunStep();

        var reader = _old.Data.States.Find("reader", Second)!;
        var listed = Assert.Single(_old.Data.Query("SELECT reader, campaign, settings FROM tally_reader_list"));
        Assert.Equal((Slug, name), ((string?)reader["Campaign"], (string?)reader["Name"]));
        Assert.Equal((Second, Slug), ($"reader:{listed.Get<Guid>("reader"):N}", listed.Get<string>("campaign")));
        Assert.Equal(reader.ToText(), listed.Get<string>("settings"));
    }

    [Fact]
    public void Run_SampleWithBothScanners_KeepsWhatStaffChanged()
    {
        AddSample();
        _old.Data.States.Insert("reader", [(Second, new() { ["Name"] = "Renamed" })]);

        _old.RunStep();

        Assert.Equal("Renamed", (string?)_old.Data.States.Find("reader", Second)!["Name"]);
    }

    [Fact]
    public void Run_SampleThatIsBeingDeleted_AddsNoScanner()
    {
        AddSample();
        _old.Data.Insert(
            "tally_campaign_lifecycle",
            "campaign, stage, is_archived",
            [
                [Slug, 3, false],
            ]
        );

        _old.RunStep();

        Assert.Null(_old.Data.States.Find("reader", Second));
    }

    [Fact]
    public void Run_AfterTheSampleWasRemoved_AddsNoScanner()
    {
        _old.Data.Insert(
            "setting",
            "name, value",
            [
                ["sample-data", "null"u8.ToArray()],
            ]
        );

        _old.RunStep();

        Assert.Empty(_old.Data.States.List("reader"));
    }

    public void Dispose() => _old.Dispose();

    private void AddSample(string language = "en", string prefix = "")
    {
        var samples = $$"""{{prefix}}{"Seed":"{{Seed}}","LanguageCode":"{{language}}"}""";
        _old.Data.Insert(
            "setting",
            "name, value",
            [
                ["sample-data", Encoding.UTF8.GetBytes(samples)],
            ]
        );
        _old.Data.States.Insert("reader", [(First, new() { ["Campaign"] = Slug, ["CreatedAt"] = OldDatabase.Now })]);
    }
}
