namespace Actors.Migrations.Tests;

public sealed class RenewalConversionTests
{
    private static readonly SeparatePermit s_first = new()
    {
        Key = "manual_1",
        Number = 1,
        FirstName = "Lætitia",
        LastName = "Lamb",
        BirthDate = new(1980, 1, 2),
        Starts = new(2026, 1, 1),
        Ends = new(2026, 12, 31),
        Reference = "RP-1",
        Purpose = "Van",
    };

    private static readonly SeparatePermit s_next = s_first with { Starts = new(2027, 1, 1), Ends = new(2027, 12, 31) };

    [Fact]
    public void Find_JoinsOnlyTheSameHolderAndReference()
    {
        Assert.Equal("1+2", FindSeries(s_first, s_next with { FirstName = "LAETITIA", Reference = "rp 1" }));
        Assert.Equal("1+2", FindSeries(s_first, s_next with { Purpose = "Car", Reference = "1 · RP-1" }));
        Assert.Empty(FindSeries(s_first, s_next with { FirstName = "Ivy" }));
        Assert.Empty(FindSeries(s_first, s_next with { BirthDate = new(1999, 1, 1) }));
        Assert.Empty(FindSeries(s_first with { Reference = null }, s_next with { Reference = null }));
    }

    [Fact]
    public void Find_KeepsTheVehiclesOfOneHolderApart()
    {
        var car = s_first with { Purpose = "Car" };

        Assert.Equal("2+3 1+4", FindSeries(s_first, car, s_next with { Purpose = "Car" }, s_next));
        Assert.Empty(FindSeries(s_first, car, s_next with { Purpose = "Bike" }));
        Assert.Empty(FindSeries(s_first, car with { Starts = new(2026, 6, 1), Ends = new(2027, 5, 31) }));
    }

    [Fact]
    public void Run_ARenewalAndAWithdrawnOne_MergesOnlyTheValidOneWithItsCodeAndCertificate()
    {
        using var old = new OldDatabase("2.1/permits-003-terms");
        AddPermit(old, number: 1, year: 2026);
        AddPermit(old, number: 2, year: 2027);
        AddPermit(old, number: 3, year: 2028, isWithdrawn: true);
        old.Data.Execute("INSERT INTO permit_lookup (at, number, valid, client) VALUES (0, 2, TRUE, '')");

        old.RunStep();

        var document = old.Data.Scalar<JsonNode>("SELECT record FROM permit_case WHERE key = 'manual_1'");
        var permit = old.Data.Scalar<JsonNode>("SELECT record FROM permit WHERE key = 'manual_1'");
        Assert.Equal(
            "manual_1,manual_3",
            old.Data.Scalar<string>("SELECT group_concat(key ORDER BY key) FROM permit_case")
        );
        Assert.Equal(
            "manual_2 manual_1",
            old.Data.Scalar<string>("SELECT former_key || ' ' || key FROM permit_merged")
        );
        Assert.Equal(1, old.Data.Scalar<long>("SELECT number FROM permit_lookup"));
        Assert.Equal("""{"id":"ticket 2","isStale":true}""", document["certificate"]!.ToText());
        Assert.Equal("""[{"id":"ticket 1"}]""", document["mergedCertificates"]!.ToText());
        Assert.Equal("2027-12-31", (string?)document["case"]!["ends"]);
        Assert.Equal("""[{"starts":"2026-01-01","ends":"2026-12-31"}]""", permit["earlierTerms"]!.ToText());
        Assert.Equal(["code 1", "code 2"], permit["merged"]!.AsArray().Select(term => (string?)term!["checkCode"]));
    }

    private static string FindSeries(params SeparatePermit[] permits)
    {
        var found = RenewalSeries.Find(permits.Select((permit, index) => permit with { Number = index + 1 }));
        return string.Join(' ', found.Select(series => string.Join('+', series.Select(permit => permit.Number))));
    }

    private static void AddPermit(OldDatabase old, int number, int year, bool isWithdrawn = false)
    {
        var record = $$"""
            {"case":{"key":"manual_{{number}}","number":{{number}},"state":3,"lastName":"Lamb","reference":"RP-1",
              "starts":"{{year}}-01-01","ends":"{{year}}-12-31","checkCode":"code {{number}}","fields":[]},
            "certificate":{"id":"ticket {{number}}"} }
            """;
        old.Data.Execute(
            """
            INSERT INTO permit_case (key, version, saved_at, group_id, group_label, state, withdrawn, record)
            VALUES ('manual_' || @number, 1, 0, 'manual', '', 3, @isWithdrawn, CAST(@record AS blob))
            """,
            new
            {
                number,
                isWithdrawn,
                record,
            }
        );
    }
}
