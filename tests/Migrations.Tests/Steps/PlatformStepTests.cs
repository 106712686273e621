namespace Actors.Migrations.Tests.Steps;

public sealed class PlatformStepTests
{
    [Fact]
    public void LogoPlate_StoredLogoWithAWhiteOutline_GetsADarkPlateAndKeepsItsPicture()
    {
        // 1.0 stored this file: 120 by 60 pixels, an ellipse with a white rim. Its red is 2x, and its green is 4y.
        var logo = RgbaPng.Read(RunLogoStep(File.ReadAllBytes(Repository.PathOf("tests/samples/stored-logo.png"))))!;

        Assert.Equal((110, 60), (logo.Width, logo.Height));
        Assert.All(logo.Pixels.Chunk(4), pixel => Assert.Equal(255, pixel[3]));
        Assert.Equal([27, 31, 42], logo.Pixels[..3]);
        var centre = 4 * ((30 * logo.Width) + 55);
        Assert.Equal([120, 120], logo.Pixels[centre..(centre + 2)]);
    }

    [Fact]
    public void LogoPlate_DarkLogo_GetsAWhitePlate()
    {
        var stored = new RgbaPng(3, 1, [0, 0, 0, 0, 16, 16, 16, 255, 0, 0, 0, 0]);

        var logo = RgbaPng.Read(RunLogoStep(stored.Write()))!;

        Assert.Equal([255, 255, 255, 255, 16, 16, 16, 255, 255, 255, 255, 255], logo.Pixels);
    }

    [Fact]
    public void LogoPlate_OpaqueLogo_StaysAsItIs()
    {
        var stored = new RgbaPng(10, 10, [.. Enumerable.Repeat(byte.MaxValue, 400)]).Write();

        Assert.Equal(stored, RunLogoStep(stored));
    }

    [Fact]
    public void ListViews_SummaryRow_GetsTheGeneralActionAndKeepsItsText()
    {
        using var old = new OldDatabase("3.0/310-platform-list-views");
        old.Data.Execute(
            """
            INSERT INTO audit_event (id, who, address, what, about, outcome, action)
            VALUES (1, '', '', 'List', '', '', 'platform.view_list'), (2, '', '', 'Get', '', '', 'platform.view_team')
            """
        );

        old.RunStep();

        Assert.Equal(
            ["List platform.request_data", "Get platform.view_team"],
            old.Data.Query("SELECT what, action FROM audit_event ORDER BY id")
                .Select(row => $"{row["what"]} {row["action"]}")
        );
    }

    private static byte[] RunLogoStep(byte[] logo)
    {
        using var old = new OldDatabase("3.0/300-platform-logo-plate");
        old.Data.Execute(
            "INSERT INTO organisation_setting (name, version, value) VALUES ('logo', '1', @logo)",
            new { logo }
        );

        old.RunStep();

        return old.Data.Scalar<byte[]>("SELECT value FROM organisation_setting");
    }
}
