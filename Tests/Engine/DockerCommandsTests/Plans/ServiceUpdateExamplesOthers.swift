extension DockerExamples {
    /// Updates of the `unsorted` service in ``starts``.
    static let updatesOfUnsorted = #"""
        $ docker service update --replicas 2 s
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"volume","Source":"a",
          "Target":"/a"},{"Type":"volume","Source":"a","Target":"/b"},{"Type":"volume",
          "Source":"z","Target":"/z"}]}},"Mode":{"Replicated":{"Replicas":2}}}
        $ docker service update --constraint-rm none s
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"volume","Source":"a",
          "Target":"/a"},{"Type":"volume","Source":"a","Target":"/b"},{"Type":"volume",
          "Source":"z","Target":"/z"}]},"Placement":{"Constraints":["node.id!=a",
          "node.id!=b"]}}}
        $ docker service update --dns-rm none s
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"volume","Source":"a",
          "Target":"/a"},{"Type":"volume","Source":"a","Target":"/b"},{"Type":"volume",
          "Source":"z","Target":"/z"}],"DNSConfig":{"Nameservers":["1.1.1.1","8.8.8.8"]}}}}
        $ docker service update --group-rm none s
        {"TaskTemplate":{"ContainerSpec":{"Groups":["a","b"],"Mounts":[{"Type":"volume",
          "Source":"a","Target":"/a"},{"Type":"volume","Source":"a","Target":"/b"},
          {"Type":"volume","Source":"z","Target":"/z"}]}}}
        """#

    /// Updates of the `global` service in ``starts``.
    static let updatesOfGlobal = #"""
        $ docker service update --replicas 2 s
        ! 1 replicas can only be used with replicated mode
        $ docker service update --replicas-max-per-node 2 s
        {"TaskTemplate":{"Placement":{"MaxReplicas":2}}}
        $ docker service update --force s
        {"TaskTemplate":{"ForceUpdate":1}}
        """#

    /// Updates of the `job` service in ``starts``.
    static let updatesOfJob = #"""
        $ docker service update --replicas 3 s
        ! 1 replicas can only be used with replicated mode
        $ docker service update --force s
        {"TaskTemplate":{"ForceUpdate":1}}
        """#
}
