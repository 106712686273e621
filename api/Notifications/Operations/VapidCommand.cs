using Actors.Api.Cli;

namespace Actors.Api.Notifications;

/// <summary>Generates a VAPID key pair for Web Push and prints it as settings. Nothing is stored.</summary>
internal sealed class VapidCommand()
    : StandaloneCommand("vapid", "Generate a Web Push key pair and print it as settings.")
{
    public override int Run()
    {
        var pair = VapidKeyPair.Create();
        Console.WriteLine($"Push:PublicKey={pair.PublicKey}");
        Console.WriteLine($"Push:PrivateKey={pair.PrivateKey}");

        // The notes go to standard error, so that redirecting standard output to a file captures only the settings.
        Console.Error.WriteLine(
            "Push subscriptions are tied to the key pair. If you replace the pair, all users must subscribe again."
        );
        Console.Error.WriteLine(
            "Without these settings, a key pair is generated and stored in the database. "
                + "Keep the private key secret: it allows sending notifications in your name."
        );
        return Exit.Success;
    }
}
