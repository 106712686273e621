using Actors.Api.Printing;

namespace Actors.SystemTests.Printing;

/// <summary>
/// Tests personal printers over IPP: with a real CUPS server, with the ipptool conformance suites, and with the raster
/// formats that phones send.
/// </summary>
public sealed class CupsTests(ConvertingApi api) : IClassFixture<ConvertingApi>, IDisposable
{
    private const string PdfToRasterCommand =
        "CONTENT_TYPE=application/pdf FINAL_CONTENT_TYPE=image/pwg-raster /usr/lib/cups/filter/pdftoraster 1 a a 1";

    private readonly ScratchFolder _scratch = new(Prerequisite.Converter, Prerequisite.Poppler);
    private readonly IppClient _ipp = new(api);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _scratch.Dispose();

    /// <summary>
    /// Runs the ipptool conformance suites. Debian omits their sample documents, so the test supplies one small file of
    /// each format.
    /// </summary>
    [Theory]
    [InlineData("ipp-1.1", 25)]
    [InlineData("ipp-2.0", 26)]
    [InlineData("ipp-everywhere", 45)]
    public async Task Ipptool_ConformanceTests_AllPass(string suite, int atLeast)
    {
        Prerequisites.Require(Prerequisite.Cups);
        var printer = await _ipp.NewPrinterAsync();
        var photo = SampleFiles.GetPath("photo.jpg");
        await _scratch.WriteAsync("a.pdf", PdfBuilder.WithPageCount(1));
        await _scratch.RunAsync(
            $"""
            {PdfToRasterCommand} 'MediaClass=PwgRaster Resolution=50dpi PageSize=A6' a.pdf >a.pwg 2>/dev/null
            cp /usr/share/cups/ipptool/ipp-*.test .
            for file in $(sed -n 's/^\s*FILE \([^$]*\)$/\1/p' *.test | sort -u); do
                case $file in *.pwg) sample=a.pwg ;; *.jpg) sample='{photo}' ;; *) sample=a.pdf ;; esac
                install -D "$sample" $file
            done
            """
        );

        var version = suite is "ipp-1.1" ? "-V 1.1" : "-V 2.0";
        var report = await _scratch.RunAsync(
            $"ipptool -t -I -f a.pdf {version} {printer.IppUrl} {suite}.test | grep -v SKIP"
        );

        TestContext.Current.TestOutputHelper!.WriteLine(report);
        Assert.DoesNotContain("[FAIL]", report, StringComparison.Ordinal);
        Assert.True(report.Split("[PASS]").Length > atLeast, report);
        var jobs = await _ipp.ListJobsAsync(printer);
        Assert.NotEmpty(jobs);
        Assert.All(jobs, job => Assert.Null(job!["problem"]));
    }

    [Fact]
    public async Task Cups_SetUpAsDocumented_PrintsEveryFileWithTheChosenOptions()
    {
        Prerequisites.Require(Prerequisite.Cups);
        var printer = await _ipp.NewPrinterAsync();
        var photo = $"'{SampleFiles.GetPath("photo.jpg")}'";
        await _scratch.RunAsync(
            $$"""
            img2pdf --pagesize A4 -o three.pdf {{photo}} {{photo}} {{photo}}
            img2pdf --pagesize A4 -o two.pdf {{photo}} {{photo}}
            img2pdf --pagesize A4 -o one.pdf {{photo}}
            chmod go+x . && mkdir -p cups/{spool/tmp,cache} && export CUPS_SERVER=$PWD/cups/socket PATH=$PATH:/usr/sbin
            printf '%s\n' "Listen $CUPS_SERVER" 'Browsing No' 'DefaultAuthType None' \
                '<Policy default>' '<Limit All>' 'Order deny,allow' '</Limit>' '</Policy>' >cups/cupsd.conf
            printf "%s $PWD/cups%s\n" ServerRoot '' StateDir '' RequestRoot /spool TempDir /spool/tmp \
                CacheDir /cache ErrorLog /log AccessLog /access PageLog /pages Printcap /printcap >cups/files.conf
            cupsd -f -c $PWD/cups/cupsd.conf -s $PWD/cups/files.conf & trap 'kill $!; wait; tail cups/log' EXIT
            until lpstat -r 2>/dev/null | grep -q 'is running'; do kill -0 $!; sleep 0.1; done
            lpadmin -p counter -E -v {{printer.IppUrl}} -m everywhere
            until [ -f cups/ppd/counter.ppd ]; do [ $SECONDS -lt 100 ]; sleep 0.1; done
            lp -d counter -t 'Zoé’s essay' -n 2 -P 2-3 -o sides=two-sided-long-edge \
                -o print-color-mode=monochrome three.pdf
            lp -d counter -t colour -o print-color-mode=color three.pdf
            lp -d counter -t several three.pdf two.pdf one.pdf
            while [ -n "$(lpstat -o)" ]; do [ $SECONDS -lt 200 ]; sleep 0.2; done
            """
        );

        var jobs = await _ipp.ListJobsAsync(printer);
        Assert.Equal(5, jobs.Count);
        Assert.EndsWith("Zoé’s essay", (string?)jobs[4]!["name"], StringComparison.Ordinal);
        var third = await api.DownloadFileAsync((string)jobs[0]!["pin"]!);
        var second = await api.DownloadFileAsync((string)jobs[1]!["pin"]!);
        var first = await api.DownloadFileAsync((string)jobs[2]!["pin"]!);
        var colour = await api.DownloadFileAsync((string)jobs[3]!["pin"]!);
        var essay = await api.DownloadFileAsync((string)jobs[4]!["pin"]!);
        Assert.Equal((3, 2, 1), ((int)first.File["sheets"]!, (int)second.File["sheets"]!, (int)third.File["sheets"]!));
        Assert.Equal(
            (2, true, 2),
            (
                (int)essay.File["options"]!["copies"]!,
                (bool)essay.File["options"]!["twoSided"]!,
                (int)essay.File["sheets"]!
            )
        );
        Assert.False(await _scratch.HasColourAsync(essay.Content));
        Assert.Equal(3, (int)colour.File["sheets"]!);
        Assert.True(await _scratch.HasColourAsync(colour.Content));
    }

    [Theory]
    [InlineData("image/pwg-raster", "pwgraster -dcupsColorSpace=19 -dcupsBitsPerColor=8")]
    [InlineData("image/urf", "appleraster -dcupsColorSpace=19 -dcupsBitsPerColor=8")]
    public async Task Print_InAPhoneRasterFormat_ProducesAPdfThatLooksTheSame(string format, string device)
    {
        var printer = await _ipp.NewPrinterAsync();
        await _scratch.RunAsync(
            $"img2pdf --pagesize A4 --auto-orient --border 5mm -o a.pdf '{SampleFiles.GetPath("photo.jpg")}'; "
                + $"gs -q -r300 -sDEVICE={device} -o a.raster a.pdf"
        );

        await _ipp.PrintAsync(
            printer,
            await File.ReadAllBytesAsync(Path.Combine(_scratch.Folder, "a.raster"), Cancellation),
            new IppAttributeValues(IppTag.MediaType, "document-format", format)
        );

        var (_, pdf) = await api.DownloadFileAsync((string)Assert.Single(await _ipp.ListJobsAsync(printer))!["pin"]!);
        Assert.InRange(await _scratch.MeasureImageDifferenceAsync(pdf, "photo.jpg"), 0, 6);
    }
}
