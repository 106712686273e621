namespace Actors.Deploy.Tests.Upgrades;

/// <summary>Builds earlier versions of Actors from the repository's history.</summary>
internal static class EarlierVersions
{
    /// <summary>The commit of version 0.1.0.</summary>
    public const string FirstRelease = "83f45534dd83dea003f631f0a235bbf9f16e2512";

    /// <summary>A commit between 0.1.0 and 1.0.0 from which upgrades are also supported.</summary>
    public const string Preview = "930585a5b7169058789bdc7aa131c46e977af1a7";

    public static string ReadLastRelease() => File.ReadAllText(Repository.PathOf("tests/last-release")).Trim();

    /// <summary>
    /// Builds a commit without its web pages, unless it is already built. Returns a folder for
    /// <see cref="Programs.GetAssemblyPath"/>.
    /// </summary>
    public static async Task<string> BuildAsync(string commit, CancellationToken cancellationToken)
    {
        var programs = Path.Combine(Repository.Root, "artifacts/releases", commit);
        await new Shell().RunAsync(
            $$"""
            [ ! -e {{programs}}/Actors.Silo/release ] || exit 0
            source=$(mktemp -d)
            trap 'rm -rf "$source"' EXIT
            git archive {{commit}} | tar -xC "$source"
            dotnet build "$source/api" -v q --disable-build-servers \
                -p:BuildWeb=false -p:RunAnalyzers=false -p:EnforceCodeStyleInBuild=false
            rm -rf {{programs}}
            mkdir -p "$source/artifacts/bin/Actors.Api/debug/wwwroot" {{programs}}/Actors.Api
            mv "$source/artifacts/bin/Actors.Api/debug" {{programs}}/Actors.Api/release
            ln -s Actors.Api {{programs}}/Actors.Silo
            """,
            cancellationToken
        );
        return programs;
    }
}
