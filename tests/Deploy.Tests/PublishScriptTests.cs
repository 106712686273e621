using System.Xml.Linq;

namespace Actors.Deploy.Tests;

/// <summary>Runs deploy/publish.sh with stand-ins for docker and gh, which print their arguments.</summary>
public sealed class PublishScriptTests : IDisposable
{
    private static readonly string s_version = XDocument
        .Load(Repository.PathOf("Directory.Build.props"))
        .Descendants("Version")
        .Single()
        .Value;

    private readonly DirectoryInfo _release = Directory.CreateTempSubdirectory("actors-publish-");

    public void Dispose() => _release.Delete(recursive: true);

    [Fact]
    public async Task Publish_CompleteRelease_PublishesEveryImageAndFile()
    {
        var (code, output) = await RunAsync(
            "for step in check images manifests files; do deploy/publish.sh $step v$VERSION; done"
        );

        Assert.Equal(0, code);
        foreach (var target in (string[])["api", "silo", "converter"])
        {
            var image = $"localhost/town/actors-{target}:{s_version}";
            Assert.Contains($"docker push {image}-", output, StringComparison.Ordinal);
            Assert.Contains($"--tag {image} {image}-amd64 {image}-arm64", output, StringComparison.Ordinal);
        }

        Assert.EndsWith(
            $"a.tar.gz actors_{s_version}_amd64.deb actors_{s_version}_arm64.deb SHA256SUMS",
            output,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("deploy/publish.sh files v0.0.1", "the tag is v0.0.1")]
    [InlineData("IMAGE_PREFIX=/town/actors deploy/publish.sh check v$VERSION", "set IMAGE_PREFIX")]
    [InlineData("echo x >$ACTORS_RELEASE/a.tar.gz; deploy/publish.sh files v$VERSION", "a.tar.gz: FAILED")]
    [InlineData("sed -i /arm64/d $ACTORS_RELEASE/SHA256SUMS; deploy/publish.sh files v$VERSION", "no arm64 package")]
    public async Task Publish_FaultyRelease_PublishesNothing(string commands, string explanation)
    {
        var (code, output) = await RunAsync(commands);

        Assert.NotEqual(0, code);
        Assert.Contains(explanation, output, StringComparison.Ordinal);
        Assert.DoesNotContain("gh release", output, StringComparison.Ordinal);
    }

    private Task<(int Code, string Output)> RunAsync(string commands)
    {
        var shell = new Shell
        {
            Variables =
            {
                ["ACTORS_RELEASE"] = _release.FullName,
                ["IMAGE_PREFIX"] = "localhost/Town/actors",
                ["VERSION"] = s_version,
            },
        };
        return shell.TryRunAsync(
            $$"""
            docker() { echo docker "$@"; }
            gh() { echo gh "$@"; }
            export -f docker gh
            FILES=(a.tar.gz actors_${VERSION}_{amd64,arm64}.deb)
            (cd $ACTORS_RELEASE && touch "${FILES[@]}" && sha256sum "${FILES[@]}" >SHA256SUMS)
            {{commands}}
            """,
            TestContext.Current.CancellationToken
        );
    }
}
