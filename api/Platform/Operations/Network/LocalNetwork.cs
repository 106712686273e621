using System.Net;
using System.Net.Sockets;
using Actors.Api.Https;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace Actors.Api.Operations;

/// <summary>Opens this process to one subnet of the local network while it runs, and closes it again.</summary>
/// <remarks>Staff change it only through <see cref="LocalNetworkService"/>.</remarks>
internal sealed partial class LocalNetwork(
    IServiceProvider services,
    IConfiguration configuration,
    DataOptions data,
    HttpsOptions https,
    ProxyOptions proxies,
    ConnectionStringsOptions connections,
    OrganisationProvider organisations,
    LocalCertificate certificate,
    MachineNamesSource names,
    ILogger<LocalNetwork> logger
) : IHostedLifecycleService, IDisposable
{
    private static readonly LocalizableText s_noAddress = Translatable(
        "This computer is not on a local network. Connect it to the same Wi-Fi as the phones."
    );

    private readonly SemaphoreSlim _changing = new(1, 1);
    private volatile LocalNetworkChoice? _choice;
    private volatile LocalNetworkListener? _listener;
    private volatile LocalizableText? _startFailure;
    private bool _isStopping;

    /// <summary>The API's request pipeline. It is set before the host starts.</summary>
    public RequestDelegate Pipeline { get; set; } = null!;

    /// <summary>Whether this is a single process for which no address, proxy or HTTPS is configured.</summary>
    public bool IsAvailable =>
        connections.Actors is null
        && !https.Enabled
        && proxies.Known.Count == 0
        && !string.Equals(configuration["ForwardedHeaders_Enabled"], "true", StringComparison.OrdinalIgnoreCase)
        && configuration["AllowedHosts"] is null or "*"
        && organisations.Current.PublicUrl is null
        && ListenAddresses.All(address =>
            Uri.TryCreate(address, UriKind.Absolute, out var url) && url is { Scheme: "http", IsLoopback: true }
        );

    public bool IsChosen => _choice is not null;

    private IEnumerable<string> ListenAddresses =>
        services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()?.Addresses ?? [];

    public LocalNetworkStatus GetStatus()
    {
        if (_choice is not { } choice)
        {
            return new();
        }

        var addresses = ListAddresses();
        if (addresses.Length == 0)
        {
            return new() { IsChosen = true, Warnings = [s_noAddress] };
        }

        if (FindOnSubnet(addresses, choice) is not { } own)
        {
            return new()
            {
                IsChosen = true,
                AddressOnOtherNetwork = addresses[0].Address,
                Warnings = [DescribeOtherNetwork(choice)],
            };
        }

        if (_listener is not { } listener)
        {
            return new() { IsChosen = true, Warnings = _startFailure is { } failure ? [failure] : [] };
        }

        // The certificate must cover a new address before a QR code shows it.
        certificate.Refresh();
        var access = new LocalNetworkAccess(
            own.Address,
            [.. addresses.Select(known => known.Address)],
            listener.HttpsPort,
            listener.HttpPort,
            certificate.AuthorityFingerprint
        );
        return new()
        {
            IsChosen = true,
            Access = access,
            Warnings = [.. ListChanges(choice, access)],
        };
    }

    /// <summary>Opens the ports if necessary, and stores the address and certificate that phones get now.</summary>
    /// <param name="address">
    /// One of this machine's addresses, whose subnet replaces the chosen one. Null never changes the subnet.
    /// </param>
    /// <exception cref="ProblemException">The network cannot be opened. Nothing has changed.</exception>
    public async Task<LocalNetworkChoice> OpenAsync(string? address)
    {
        await _changing.WaitAsync(CancellationToken.None);
        try
        {
            if (!IsAvailable || _isStopping)
            {
                throw new ProblemException(
                    Problem.Conflict,
                    Translatable(
                        "The local network can be opened only on a single process without an address, a proxy or HTTPS."
                    )
                );
            }

            var addresses = ListAddresses();
            if (addresses.Length == 0)
            {
                throw new ProblemException(Problem.Conflict, s_noAddress);
            }

            var wanted = Array.Find(addresses, known => known.Address == address);
            if (wanted is null && _choice is { } choice)
            {
                wanted = FindOnSubnet(addresses, choice)
                    ?? throw new ProblemException(Problem.Conflict, DescribeOtherNetwork(choice));
            }

            return await ListenAndStoreAsync(wanted ?? addresses[0]);
        }
        finally
        {
            _changing.Release();
        }
    }

    /// <summary>Closes the ports and their connections, and forgets the choice.</summary>
    public async Task CloseAsync()
    {
        await _changing.WaitAsync(CancellationToken.None);
        try
        {
            // Close first, so that a failing disk cannot keep the ports open.
            await StopListeningAsync();
            LocalNetworkChoice.Delete(data);
            _choice = null;
        }
        finally
        {
            _changing.Release();
        }
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Applies the stored choice. A failure only warns, because the console is where it is resolved.</summary>
    public async Task StartedAsync(CancellationToken cancellationToken)
    {
        await _changing.WaitAsync(cancellationToken);
        try
        {
            var stored = LocalNetworkChoice.Read(data);
            if (stored is null)
            {
                return;
            }

            if (!IsAvailable)
            {
                // Forget the choice. Otherwise, removing that setting months later would open the ports unasked.
                LogSuperseded(logger);
                LocalNetworkChoice.Delete(data);
                return;
            }

            _choice = stored;
            _listener ??= await ListenAsync(stored.Subnet);
        }
        catch (ProblemException exception)
        {
            _startFailure = exception.Text;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            LogNotForgotten(logger, exception);
        }
        finally
        {
            _changing.Release();
        }
    }

    public async Task StoppingAsync(CancellationToken cancellationToken)
    {
        await _changing.WaitAsync(CancellationToken.None);
        try
        {
            _isStopping = true;
            await StopListeningAsync();
        }
        finally
        {
            _changing.Release();
        }
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => _changing.Dispose();

    /// <summary>Returns this machine's address in the chosen subnet, preferring the one that phones were given.</summary>
    private static OwnAddress? FindOnSubnet(OwnAddress[] addresses, LocalNetworkChoice choice) =>
        addresses.Where(own => own.Subnet == choice.Subnet).MaxBy(own => own.Address == choice.Address);

    private static LocalizableText DescribeOtherNetwork(LocalNetworkChoice choice) =>
        Translatable(
            "Phones cannot connect, because this computer has left the network to which Actors was opened ({subnet}). "
                + "Actors stays closed to any other network until an administrator opens it there.",
            choice.Subnet.ToString()
        );

    private static IEnumerable<LocalizableText> ListChanges(LocalNetworkChoice choice, LocalNetworkAccess access)
    {
        if (choice.Address != access.Address || choice.Port != access.HttpsPort)
        {
            yield return Translatable(
                "This computer’s address has changed from {old} to {new}. Open each phone’s scanner again from its QR "
                    + "code. Scans that were not synced stay on the phone until the old address works again.",
                $"{choice.Address}:{choice.Port}",
                $"{access.Address}:{access.HttpsPort}"
            );
        }

        if (choice.Fingerprint != access.Fingerprint)
        {
            yield return Translatable(
                "The certificate has changed. Each phone must install the new one before it can connect again."
            );
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The local network is no longer open, because an address, a proxy, HTTPS or a cluster is configured."
    )]
    private static partial void LogSuperseded(ILogger logger);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The choice to open the local network could not be deleted.")]
    private static partial void LogNotForgotten(ILogger logger, Exception exception);

    private OwnAddress[] ListAddresses()
    {
        var machine = names();
        return
        [
            .. machine
                .ReachableAddresses.Select(address =>
                    machine.FindSubnet(address) is { } subnet ? new OwnAddress(address.ToString(), subnet) : null
                )
                .OfType<OwnAddress>(),
        ];
    }

    private async Task<LocalNetworkChoice> ListenAndStoreAsync(OwnAddress own)
    {
        if (_listener?.Subnet != own.Subnet)
        {
            // This also ends the connections from the former subnet.
            await StopListeningAsync();
        }

        try
        {
            _listener ??= await ListenAsync(own.Subnet);
            var choice = new LocalNetworkChoice(
                own.Address,
                _listener.HttpsPort,
                certificate.AuthorityFingerprint,
                own.Subnet.PrefixLength
            );
            choice.Write(data);
            _choice = choice;
            return choice;
        }
        catch (ProblemException exception)
        {
            _startFailure = exception.Text;
            throw;
        }
        catch when (_choice?.Subnet != own.Subnet)
        {
            // The console would not show these ports, nor offer to close them.
            await StopListeningAsync();
            throw;
        }
    }

    private async Task<LocalNetworkListener> ListenAsync(IPNetwork subnet)
    {
        try
        {
            certificate.Refresh();
            return await LocalNetworkListener.StartAsync(services, Pipeline, subnet);
        }
        catch (IOException exception) when (exception.InnerException is AddressInUseException)
        {
            throw new ProblemException(
                Problem.Conflict,
                Translatable(
                    "Phones cannot connect, because another program is using port {first} or {second}. Close that "
                        + "program and try again, or choose another port with the setting Https:Port.",
                    https.Port.ToString(CultureInfo.InvariantCulture),
                    LocalNetworkListener.GetHttpPort(https.Port).ToString(CultureInfo.InvariantCulture)
                )
            );
        }
        catch (Exception exception)
            when (exception
                    is IOException
                        or SocketException
                        or UnauthorizedAccessException
                        or CryptographicException
                        or ArgumentException
            )
        {
            throw new ProblemException(
                Problem.Conflict,
                Translatable("Actors could not be opened to the local network: {reason}", exception.Message)
            );
        }
    }

    private async Task StopListeningAsync()
    {
        var listener = _listener;
        _listener = null;
        _startFailure = null;
        if (listener is not null)
        {
            await listener.DisposeAsync();
        }
    }

    private sealed record OwnAddress(string Address, IPNetwork Subnet);
}
