using k8s;
using k8s.Models;

namespace Actors.Deploy.Tests.Containers;

/// <summary>
/// Applies deploy/kubernetes to a real Kubernetes control plane. The cluster has no worker node, so the test starts the
/// pods' containers itself.
/// </summary>
public sealed class KubernetesTests(ContainerEngine engine) : IClassFixture<ContainerEngine>
{
    private const string SiloPodSelector = "-l app.kubernetes.io/name=actors-silo";
    private const string ApiPodSelector = "-l app.kubernetes.io/name=actors-api";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Manifests_AppliedAsDocumented_CreateWorkingPods()
    {
        engine.Shell.Variables["KUBECONFIG"] = $"{engine.RepositoryCopyPath}/plane/kubeconfig";
        engine.Shell.Variables["KUBECACHEDIR"] = $"{engine.RepositoryCopyPath}/plane/cache";
        await engine.RunAsync(
            """
            tests/Deploy.Tests/Containers/control-plane.sh plane
            docker run -d --name db --network pods --user postgres -e POSTGRES_USER=actors -e POSTGRES_PASSWORD=secret $POSTGRES_IMAGE postgres
            """
        );
        await using var guide = engine.OpenGuide("docs/operate/kubernetes.md");
        guide.Replacements["docker push"] = "docker image exists";
        await guide.RunCommandsAsync(
            """
            REGISTRY=localhost TAG=test NAME=counter.test INGRESS_NAMESPACE=default INGRESS_NETWORK=10.42.0.0/16
            DATABASE='Host=db;Database=actors;Username=actors;Password=secret'
            """,
            Cancellation
        );

        await guide.RunSectionAsync("Install", Cancellation);

        await CheckManifestValidationAsync();
        // The pods appear only if the autoscalers find their deployments and Kubernetes accepts the pod specifications.
        await ContainerEngine.RetryUntilSuccessAsync("3 silo pods and 2 API pods", async () =>
            (await GetPodsAsync(SiloPodSelector)).Count == 3 && (await GetPodsAsync(ApiPodSelector)).Count == 2
        );
        var silos = await GetPodsAsync(SiloPodSelector);
        var api = (await GetPodsAsync(ApiPodSelector))[0];
        await CheckReferencesAsync(silos[0], api);
        await CheckSiloPermissionsAsync(silos[0], silos[1]);
        await StartPodAsync(api);
        var apiAddress = await GetContainerIpAddressAsync(api.Name());
        Assert.Contains(
            "https://counter.test",
            await guide.RunCommandsAsync(
                $"curl -H \"Authorization: Bearer $TOKEN\" http://{apiAddress}:8080/api/settings?search=Public",
                Cancellation
            ),
            StringComparison.Ordinal
        );
        foreach (var pod in new[] { api, silos[1] })
        {
            await engine.RunAsync($"docker stop --time {pod.Spec.TerminationGracePeriodSeconds} {pod.Name()}");
            Assert.Equal("0", Assert.Single(await engine.InspectAsync(pod.Name(), "{{.State.ExitCode}}")));
        }
    }

    private static int GetPort(V1Pod pod, string name) =>
        pod.Spec.Containers[0].Ports.Single(port => port.Name == name).ContainerPort;

    private static bool SelectorMatches(IDictionary<string, string> selector, V1ObjectMeta labelled) =>
        !selector.Except(labelled.Labels).Any();

    private async Task CheckManifestValidationAsync()
    {
        const string Validate = "kubectl apply --dry-run=server --validate=strict --warnings-as-errors -f -";
        await engine.RunAsync($"kubectl kustomize deploy/kubernetes | {Validate}");
        foreach (
            var (mistake, expectedError) in new[]
            {
                ("s/readinessProbe/readyProbe/", "unknown field"),
                ("/runAsNonRoot/d", "PodSecurity"),
            }
        )
        {
            var (code, output) = await engine.Shell.TryRunAsync(
                $"kubectl kustomize deploy/kubernetes | sed '{mistake}' | {Validate}",
                Cancellation
            );
            Assert.True(code != 0 && output.Contains(expectedError, StringComparison.Ordinal), output);
        }
    }

    /// <summary>
    /// Checks that the names, ports and label selectors in each manifest match the objects that they refer to.
    /// Kubernetes itself does not check this.
    /// </summary>
    private async Task CheckReferencesAsync(V1Pod silo, V1Pod api)
    {
        await engine.RetryUntilSuccessAsync(
            "[ \"$(kubectl get pdb api silo -o jsonpath='{..expectedPods}')\" = '2 3' ]"
        );
        var rule = (await GetResourceAsync<V1Ingress>("ingress api")).Spec.Rules.Single();
        var backend = rule.Http.Paths.Single().Backend.Service;
        var service = (await GetResourceAsync<V1Service>($"service {backend.Name}")).Spec;
        Assert.Equal("counter.test", rule.Host);
        Assert.True(
            SelectorMatches(service.Selector, api.Metadata) && !SelectorMatches(service.Selector, silo.Metadata)
        );
        var served = GetPort(api, service.Ports.Single(port => port.Name == backend.Port.Name).TargetPort.Value);

        var ingress = (await GetResourceAsync<V1Namespace>("namespace default")).Metadata;
        var parties = new Dictionary<string, V1ObjectMeta>
        {
            ["ingress"] = ingress,
            ["api"] = api.Metadata,
            ["silo"] = silo.Metadata,
        };
        parties["converter"] = (await GetResourceAsync<V1Deployment>("deployment converter")).Spec.Template.Metadata;
        var admitted =
            from policy in (await GetResourceAsync<V1NetworkPolicyList>("networkpolicies")).Items
            from target in parties
            where SelectorMatches(policy.Spec.PodSelector.MatchLabels, target.Value)
            from entry in policy.Spec.Ingress
            from source in parties
            where
                entry.FromProperty.Any(peer =>
                    SelectorMatches((peer.PodSelector ?? peer.NamespaceSelector).MatchLabels, source.Value)
                )
            from port in entry.Ports
            select $"{source.Key} > {target.Key}:{port.Port.Value}";
        Assert.Equal(
            [
                $"ingress > api:{served}",
                "api > converter:7000",
                $"silo > silo:{GetPort(silo, "silo")}",
                $"api > silo:{GetPort(silo, "gateway")}",
            ],
            admitted
        );
    }

    /// <summary>
    /// Checks that a silo may watch pods, but may not delete them or read secrets. The test deletes the first silo's
    /// pod while its process keeps running. The second silo can notice this only by querying Kubernetes.
    /// </summary>
    private async Task CheckSiloPermissionsAsync(V1Pod first, V1Pod second)
    {
        await StartPodAsync(first);
        await engine.RunAsync($"kubectl delete pod {first.Name()}");
        await StartPodAsync(second);

        await ContainerEngine.RetryUntilSuccessAsync("the silo without a pod to exit", async () =>
            await engine.InspectAsync(first.Name(), "{{.State.Running}}") is ["false"]
        );
        var log = await engine.RunAsync($"docker logs {second.Name()}");
        Assert.Contains("does not correspond to any known pod", log, StringComparison.Ordinal);
        Assert.DoesNotContain("forbidden", log, StringComparison.OrdinalIgnoreCase);
        Assert.Equal(
            "yes\nno\nno",
            await engine.RunAsync(
                "for wish in 'watch pods' 'delete pods' 'get secrets'; do "
                    + "kubectl auth can-i $wish --as system:serviceaccount:actors:silo || true; done"
            )
        );
    }

    /// <summary>
    /// Starts a pod's container as a kubelet would, and waits until its probes succeed and each declared port is open.
    /// </summary>
    private async Task StartPodAsync(V1Pod pod)
    {
        var container = pod.Spec.Containers.Single();
        await File.WriteAllLinesAsync(
            Path.Combine(engine.RepositoryCopyPath, "pod.env"),
            await GetEnvironmentAsync(pod),
            Cancellation
        );
        var mounts = container.VolumeMounts.Select(mount =>
            pod.Spec.Volumes.Single(volume => volume.Name == mount.Name).EmptyDir is null
                ? $"-v $PWD/account:{mount.MountPath}:ro"
                : $"--tmpfs {mount.MountPath}"
        );
        var mountOptions = string.Join(' ', mounts);
        var memoryLimit = container.Resources.Limits["memory"].ToInt64();
        await engine.RunAsync(
            $"""
            mkdir -p {pod.Name()}/account && cd {pod.Name()}
            cp ../plane/ca.crt account && kubectl create token {pod.Spec.ServiceAccountName} >account/token
            docker run -d --name {pod.Name()} --hostname {pod.Name()} --network pods --init \
                --read-only --read-only-tmpfs=false --cap-drop ALL \
                --memory {memoryLimit} --env-file ../pod.env {mountOptions} {container.Image}
            """
        );
        var address = await GetContainerIpAddressAsync(pod.Name());
        foreach (var probe in new[] { container.StartupProbe, container.LivenessProbe, container.ReadinessProbe })
        {
            var url = $"http://{address}:{GetPort(pod, probe.HttpGet.Port.Value)}{probe.HttpGet.Path}";
            await engine.RetryUntilSuccessAsync($"curl -f -m {probe.TimeoutSeconds} {url}");
        }

        await engine.RunAsync(
            string.Join('\n', container.Ports.Select(port => $": </dev/tcp/{address}/{port.ContainerPort}"))
        );
    }

    private async Task<List<string>> GetEnvironmentAsync(V1Pod pod)
    {
        // Even with service links disabled, a kubelet sets the variables for the Kubernetes API server.
        Assert.False(pod.Spec.EnableServiceLinks);
        var server = await GetContainerIpAddressAsync("etcd");
        List<string> lines =
        [
            $"KUBERNETES_SERVICE_HOST={server}",
            "KUBERNETES_SERVICE_PORT=6443",
            $"KUBERNETES_PORT=tcp://{server}:6443",
        ];
        foreach (var source in pod.Spec.Containers[0].EnvFrom)
        {
            var values = source.SecretRef is { } secret
                ? await GetSecretAsync(secret.Name)
                : (await GetResourceAsync<V1ConfigMap>($"configmap {source.ConfigMapRef.Name}")).Data;
            lines.AddRange(values.Select(pair => $"{pair.Key}={pair.Value}"));
        }

        foreach (var variable in pod.Spec.Containers[0].Env)
        {
            var value = variable.ValueFrom switch
            {
                { SecretKeyRef: { } secret } => (await GetSecretAsync(secret.Name))[secret.Key],
                { FieldRef: { } field } => await engine.RunAsync(
                    $"kubectl get pod {pod.Name()} -o jsonpath={{.{field.FieldPath}}}"
                ),
                _ => variable.Value,
            };
            lines.Add($"{variable.Name}={value}");
        }

        return lines;
    }

    private async Task<Dictionary<string, string>> GetSecretAsync(string name) =>
        (await GetResourceAsync<V1Secret>($"secret {name}")).Data.ToDictionary(
            pair => pair.Key,
            pair => Encoding.UTF8.GetString(pair.Value)
        );

    private async Task<string> GetContainerIpAddressAsync(string container) =>
        (await engine.InspectAsync(container, "{{.NetworkSettings.Networks.pods.IPAddress}}"))[0];

    private async Task<IList<V1Pod>> GetPodsAsync(string selector) =>
        (await GetResourceAsync<V1PodList>($"pods {selector}")).Items;

    private async Task<T> GetResourceAsync<T>(string resource) =>
        KubernetesJson.Deserialize<T>(await engine.RunAsync($"kubectl get {resource} -o json"));
}
