namespace Actors.Permits.Tests.Rules;

/// <summary>Tests parsing dossiers from untrusted JSON.</summary>
public sealed class DossierReaderTests
{
    private static readonly DossierReader s_reader = new(
        Options.Create(new PermitOptions()),
        Options.Create(new PublicOptions())
    );

    [Fact]
    public void Read_ValidRecord_ExtractsTheNeededFields()
    {
        var record = ReadModifiedSample(_ => { });

        Assert.Equal(("123-456789", 456_789L, DossierState.Closed), (record.Key, record.Number, record.State));
        Assert.Equal(new DossierGroup("75", "Paris"), record.Group);
        Assert.Equal(
            (new DateOnly(2026, 1, 15), new DateOnly(2026, 7, 14), new DateOnly(1990, 12, 10)),
            (record.Starts, record.Ends, record.BirthDate)
        );
        Assert.Equal(("Ada", "Lovelace", "Britannique"), (record.FirstName, record.LastName, record.Nationality));
        Assert.Empty(record.Fields);
        Assert.Equal(DateTimeOffset.FromUnixTimeMilliseconds(1_767_693_600_000), record.ProcessedAt);
        Assert.Empty(record.Faults);
    }

    [Fact]
    public void Read_Messages_MergesConsecutiveOnesAndSkipsSystemMessages()
    {
        var record = ReadModifiedSample(dossier =>
            dossier["ds_data"]!["commentaires"] = JsonNode.Parse(
                """
                [{"email":"ada@example.org","created_at":"2026-01-02T10:00:00.000Z","body":"a"},{"email":"contact@demarches-simplifiees.fr","created_at":"2026-01-03T10:00:00Z"},
                 {"email":"ada@example.org","created_at":"2026-01-04T10:00:00Z"},{"email":"x@idf.Direccte.gouv.fr","created_at":"2026-01-05T10:00:00Z"}]
                """
            )
        );

        Assert.Equal(
            [
                new DossierMessageSequence(false, ParseTime("2026-01-02T10:00Z"), ParseTime("2026-01-04T10:00Z")),
                new DossierMessageSequence(true, ParseTime("2026-01-05T10:00Z"), ParseTime("2026-01-05T10:00Z")),
            ],
            record.Messages
        );
    }

    [Fact]
    public void Read_DateField_SkipsAHeadingWithTheSameLabel_AndUsesTheLocalDate()
    {
        var record = ReadModifiedSample(dossier =>
            dossier["ds_data"]!["champs_private"] = JsonNode.Parse(
                """[{"type_de_champ":{"libelle":"DATE DE FIN APT :"}},{"value":"2027-06-30T22:00:00.000Z","type_de_champ":{"libelle":"Date de fin APT"}}]"""
            )
        );

        Assert.Equal(new DateOnly(2027, 7, 1), record.Ends);
    }

    [Theory]
    [InlineData("01/07/2027 10:00")]
    [InlineData("2027-07-01T10:00")]
    [InlineData("2027-07-01 09:00:00 +0100")]
    public void Read_Timestamp_UsesDayFirstOrderAndTheConfiguredTimeZone(string time) =>
        Assert.Equal(
            ParseTime("2027-07-01T08:00Z"),
            ReadModifiedSample(dossier => dossier["metadata"]!["processed_at"] = time).ProcessedAt
        );

    [Theory]
    [InlineData("Date de début APT ")]
    [InlineData("Date de  début\u00a0APT")]
    [InlineData("date de de\u0301but apt :")]
    public void Read_LabelVariant_MatchesTheField(string label) =>
        Assert.Equal(
            new DateOnly(2026, 1, 15),
            ReadModifiedSample(dossier =>
                dossier["ds_data"]!["champs_private"]![0]!["type_de_champ"]!["libelle"] = label
            ).Starts
        );

    [Theory]
    [InlineData("/ds_data/champs_private/0/value", "\"2026-02-30\"", "which is not a date")]
    [InlineData("/ds_data/champs_private/1/value", "\"0001-01-01\"", "which is not a date")]
    [InlineData("/ds_data/champs", "\"x\"", "champs is not a list")]
    [InlineData("/ds_data/champs", "[7]", "champs[] is not an object")]
    [InlineData("/ds_data/id", "\"abc\"", "id is not a whole number")]
    [InlineData("/ds_data", "[]", "ds_data is not an object")]
    [InlineData("/metadata/state", "\"accepte\"", "not a known state")]
    [InlineData("/metadata/state", "null", "metadata.state is missing")]
    [InlineData("/metadata/processed_at", "-5", "which is not a date")]
    [InlineData("/metadata/processed_at", "1e999", "which is not a date")]
    [InlineData("/metadata/processed_at", "null", "the figures estimate the day")]
    [InlineData("/metadata/group", "null", "has no department")]
    [InlineData("/ds_data/commentaires", "[{\"email\":\"a@b\",\"created_at\":\"hier\"}]", "“hier”")]
    [InlineData("/ds_data/email", "\"\\ud800\"", "Unicode")]
    public void Read_InvalidValue_RecordsADataError(string path, string value, string fault)
    {
        var record = ReadModifiedSample(dossier => ReplaceWithPlaceholder(dossier, path, value));

        Assert.Equal("123-456789", record.Key);
        Assert.Contains(DescribeFaults(record), found => found.Contains(fault, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("contact@demarche.numerique.gouv.fr", 0)]
    [InlineData(" Contact@Demarches.Numerique.gouv.fr ", 0)]
    [InlineData("Démarche Numérique <ne-pas-repondre@demarche.numerique.gouv.fr>", 0)]
    [InlineData("ne-pas-repondre@mail.demarches-simplifiees.fr", 0)]
    [InlineData("contact@tps.apientreprise.fr", 0)]
    [InlineData("contact@demarche.numerique.gouv.fr.example.org", 1)]
    [InlineData("contact@mes-demarches-simplifiees.fr", 1)]
    public void Read_MessageFromThePlatform_IsIgnored(string sender, int messages)
    {
        var record = ReadModifiedSample(dossier =>
            dossier["ds_data"]!["commentaires"] = JsonNode.Parse(
                $$"""[{"email":"{{sender}}","created_at":"2026-01-07T10:00:00Z"}]"""
            )
        );

        Assert.Equal(messages, record.Messages.Length);
    }

    [Theory]
    [InlineData("agent@drieets.gouv.fr", true)]
    [InlineData("Agent@IDF.DRIEETS.gouv.fr", true)]
    [InlineData("UD 971 <ud@deets.gouv.fr>", true)]
    [InlineData("Claire@Mairie.example", true)]
    [InlineData("former@prefecture.example", true)]
    [InlineData("other@mairie.example", false)]
    [InlineData("agent@faux-dreets.gouv.fr", false)]
    [InlineData("agent@dreets.gouv.fr.example.org", false)]
    [InlineData("agent@dreets.gouv.fr <x@example.org>", false)]
    [InlineData("applicant@dreets.gouv.fr", false)]
    [InlineData("", false)]
    public void Read_Message_IsFromStaffByPartInTheDossierAndThenByDomain(string sender, bool isStaff)
    {
        var record = ReadModifiedSample(dossier =>
        {
            dossier["metadata"]!["instructors_history"] = new JsonArray("former@prefecture.example");
            dossier["ds_data"]!["instructeurs"] = new JsonArray("claire@mairie.example");
            dossier["ds_data"]!["email"] = "applicant@dreets.gouv.fr";
            dossier["ds_data"]!["commentaires"] = JsonNode.Parse(
                $$"""[{"email":"{{sender}}","created_at":"2026-01-07T10:00:00Z"}]"""
            );
        });

        Assert.Equal(isStaff, Assert.Single(record.Messages).IsOurs);
    }

    [Fact]
    public void Read_FieldsWithOneLabel_AreToldApartByTheirIds()
    {
        var dossier = new SampleDossier();
        dossier.Json["ds_data"]!["champs"] = JsonNode.Parse(
            """
            [{"value":"Babbage","type_de_champ":{"libelle":"Nom","descriptor_id":"employer"}},
             {"value":"Lovelace","type_de_champ":{"libelle":"Nom","descriptor_id":"worker"}}]
            """
        );
        var mapping = DossierMapping.Default with
        {
            LastName = new FieldReference(FieldSection.Form, "Nom", "worker"),
            BirthDate = new FieldReference(FieldSection.Form, "Né le"),
            HasNoDates = true,
        };
        using var document = JsonDocument.Parse(dossier.ToString());

        var record = s_reader.Read(document.RootElement, mapping).Record!;

        Assert.Equal("Lovelace", record.LastName);
        Assert.True(record.IsIntroduction);
        Assert.Equal("“Né le” is missing: the permit cannot be checked", Assert.Single(DescribeFaults(record)));
    }

    [Fact]
    public void Read_DuplicateField_UsesTheFirst()
    {
        var record = ReadModifiedSample(dossier =>
            dossier["ds_data"]!["champs"]!
                .AsArray()
                .Add(JsonNode.Parse("""{"value":"Grace","type_de_champ":{"libelle":"Prénom"}}"""))
        );

        Assert.Equal("Ada", record.FirstName);
        Assert.Contains(DescribeFaults(record), found =>
            found.Contains("“Prénom” appears twice", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("[]")]
    [InlineData("{}")]
    [InlineData("""{"ds_key":7}""")]
    [InlineData("""{"ds_key":"x"}""")]
    [InlineData("""{"ds_key":"1-222222222222222222222222222222222222222222222222222222222222223"}""")]
    [InlineData("""{"ds_key":"1-22222222222222222222222222222222222222222222222222222222222222/../3"}""")]
    [InlineData("""{"ds_key":"1-2\u00003"}""")]
    [InlineData("""{"ds_key":"1-2/../3"}""")]
    public void Read_WithoutAKey_IsRefused(string text)
    {
        using var document = JsonDocument.Parse(text);

        var (record, problem) = s_reader.Read(document.RootElement);

        Assert.Null(record);
        Assert.NotNull(problem);
    }

    [Fact]
    public void Read_WithAnySingleValueCorrupted_NeverThrows()
    {
        string[] values =
        [
            "null",
            "true",
            "0",
            "-1",
            "1e400",
            "\"\"",
            "\"\\u0000\"",
            "\"\\udc00x\"",
            "[]",
            "[[]]",
            "{}",
            "[null]",
            "\"9999-12-31\"",
            "99999999999999999999",
            $"\"{new string('é', 5_000)}\"",
        ];
        foreach (var path in GetJsonPaths(new SampleDossier().Json, ""))
        {
            foreach (var value in values)
            {
                using var document = JsonDocument.Parse(CreateSampleJsonWithValue(path, value));
                var (record, problem) = s_reader.Read(document.RootElement);
                Assert.True(record is null != problem is null, $"{path} = {value}");
            }
        }
    }

    private static string[] DescribeFaults(Dossier dossier) =>
        [.. DossierFaultTexts.Translate(dossier.Faults, Language.English)];

    private static IEnumerable<string> GetJsonPaths(JsonNode node, string path) =>
        node switch
        {
            JsonObject parent => parent.SelectMany(member =>
                GetPathAndDescendants(member.Value, $"{path}/{member.Key}")
            ),
            JsonArray list => list.SelectMany((item, i) => GetPathAndDescendants(item, $"{path}/{i}")),
            _ => [],
        };

    private static IEnumerable<string> GetPathAndDescendants(JsonNode? node, string path) =>
        node is null ? [path] : [path, .. GetJsonPaths(node, path)];

    private static Dossier ReadModifiedSample(Action<JsonNode> change)
    {
        var dossier = new SampleDossier().Json;
        change(dossier);
        using var document = JsonDocument.Parse(Serialize(dossier));
        return s_reader.Read(document.RootElement).Record!;
    }

    // Maps placeholders to raw JSON that JsonNode cannot hold, such as lone surrogates. Serialize substitutes them.
    private static readonly Dictionary<string, string> s_placeholders = new(StringComparer.Ordinal);

    private static void ReplaceWithPlaceholder(JsonNode dossier, string path, string value)
    {
        var placeholder = $"mark-{value.GetHashCode(StringComparison.Ordinal)}";
        lock (s_placeholders)
        {
            s_placeholders[placeholder] = value;
        }

        var names = path.Split('/')[1..];
        var parent = names[..^1]
            .Aggregate(dossier, (node, name) =>
                node is JsonArray list
                    ? list[int.Parse(name, System.Globalization.CultureInfo.InvariantCulture)]!
                    : node[name]!
            );
        if (parent is JsonArray items)
        {
            items[int.Parse(names[^1], System.Globalization.CultureInfo.InvariantCulture)] = placeholder;
        }
        else
        {
            parent[names[^1]] = placeholder;
        }
    }

    private static string Serialize(JsonNode dossier)
    {
        lock (s_placeholders)
        {
            return s_placeholders.Aggregate(dossier.ToJsonString(), (text, pair) =>
                text.Replace($"\"{pair.Key}\"", pair.Value, StringComparison.Ordinal)
            );
        }
    }

    private static string CreateSampleJsonWithValue(string path, string value)
    {
        var node = new SampleDossier().Json;
        ReplaceWithPlaceholder(node, path, value);
        return Serialize(node);
    }

    private static DateTimeOffset ParseTime(string time) =>
        DateTimeOffset.Parse(time, System.Globalization.CultureInfo.InvariantCulture);
}
