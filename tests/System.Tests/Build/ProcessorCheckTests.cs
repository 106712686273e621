namespace Actors.SystemTests.Build;

/// <summary>Tests that the Debian package is not unpacked on a processor on which .NET cannot start.</summary>
public sealed class ProcessorCheckTests
{
    [Theory]
    [InlineData("amd64", "flags : fpu sse2 pni cx16", 1)]
    [InlineData("amd64", "flags : fpu sse2 pni cx16 popcnt ssse3 sse4_1 sse4_2", 0)]
    [InlineData("arm64", "Features : fp asimd", 0)]
    public async Task Preinst_OnAProcessor_RefusesOnlyOneBelowTheBaseline(string architecture, string cpu, int expected)
    {
        Prerequisites.Require(Prerequisite.Root);

        var (code, output) = await new Shell().TryRunAsync(
            $"""
            DPKG_MAINTSCRIPT_ARCH={architecture} unshare --mount sh -ec '
                mount -t tmpfs none /proc
                echo "{cpu}" >/proc/cpuinfo
                sh deploy/debian/preinst upgrade'
            """,
            TestContext.Current.CancellationToken
        );

        Assert.True(code == expected, output);
        Assert.Equal(expected != 0, output.Contains("lacks popcnt", StringComparison.Ordinal));
    }
}
