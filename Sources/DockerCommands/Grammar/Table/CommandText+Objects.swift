extension CommandText {
    static let objects = """
        config : COMMAND : Files that the swarm hands to containers
        config create : [OPTIONS] CONFIG file|- : Keep a file as a config
          -l --label list : A label, as key=value
          --template-driver string {golang} : Fill in the file's placeholders for each task
        config inspect : [OPTIONS] CONFIG [CONFIG...] : Show configs and what they hold
          -f --format string {json} : Print in this form: json, or a Go template
          --pretty switch : Print it for people to read
        config ls/list : [OPTIONS] : Show the configs
          -f --filter filter {name=<config>|id=|label=} : Only configs of which this is true
          --format string {json|table|...} : Print in this form: json, table, or a Go template
          -q --quiet switch : Show ids and nothing else
        config rm/remove : CONFIG [CONFIG...] : Drop configs
        secret : COMMAND : Passwords and keys that the swarm hands to containers
        secret create : [OPTIONS] SECRET [file|-] : Keep a file as a secret
          -d --driver string : Who keeps the secret, if not the swarm
          -l --label list : A label, as key=value
          --template-driver string {golang} : Fill in the file's placeholders for each task
        secret inspect : [OPTIONS] SECRET [SECRET...] : Show secrets, but never what they hold
          -f --format string {json} : Print in this form: json, or a Go template
          --pretty switch : Print it for people to read
        secret ls/list : [OPTIONS] : Show the secrets
          -f --filter filter {name=<secret>|id=|label=} : Only secrets of which this is true
          --format string {json|table|...} : Print in this form: json, table, or a Go template
          -q --quiet switch : Show ids and nothing else
        secret rm/remove : SECRET [SECRET...] : Drop secrets
        network : COMMAND : What containers reach each other over
        network create : [OPTIONS] NETWORK : Make a network
          --attachable switch : Let single containers join it, too
          --aux-address map =map[] : Addresses that are taken already, as name=address
          --config-from string {<network>} : Take the settings of another network
          --config-only switch : Keep settings for other networks, and be none
          -d --driver string {overlay|bridge|host|macvlan|ipvlan|...} =bridge \
        : The kind of network; overlay spans all nodes
          --gateway strings : The address that leads out of the subnet
          --ingress switch : Make it the one over which published ports are reached
          --internal switch : Let nothing in or out
          --ip-range strings : The part of the subnet that containers get addresses of
          --ipam-driver string =default : Who gives addresses out
          --ipam-opt map =map[] : A setting of the one who gives addresses out
          --ipv4 switch =true : Whether containers get IPv4 addresses
          --ipv6 switch : Whether containers get IPv6 addresses
          --label list : A label, as key=value
          -o --opt map {encrypted} =map[] : A setting of the driver
          --scope string {swarm|local} : How far it reaches
          --subnet strings : The addresses of the network, as 10.0.9.0/24
        network ls/list : [OPTIONS] : Show the networks
          -f --filter filter {name=<network>|driver=overlay/bridge/host/null|id=|label=\
        |scope=swarm/local/global|type=custom/builtin|dangling=true/false} \
        : Only networks of which this is true
          --format string {json|table|...} : Print in this form: json, table, or a Go template
          --no-trunc switch : Show long texts in full
          -q --quiet switch : Show ids and nothing else
        network inspect : [OPTIONS] NETWORK [NETWORK...] : Show everything that is known of networks
          -f --format string {json} : Print in this form: json, or a Go template
          -v --verbose switch : Add the services and tasks on all nodes
        network rm/remove : NETWORK [NETWORK...] : Drop networks
          -f --force switch : Say nothing of networks that are not there
        network connect : [OPTIONS] NETWORK CONTAINER : Join a container to a network
          --alias strings : One more name for the container on this network
          --driver-opt strings : A setting of the network's driver
          --gw-priority int : The network with the highest number leads out
          --ip string : The IPv4 address that the container is to have
          --ip6 string : The IPv6 address that the container is to have
          --link list {<container>} : Reach another container by a name of your own
          --link-local-ip strings : One more address, for this link only
        network disconnect : [OPTIONS] NETWORK CONTAINER : Take a container off a network
          -f --force switch : Whatever state the container is in
        network prune : [OPTIONS] : Drop the networks that nothing uses
          --filter filter {until=|label=|label!=} : Only networks of which this is true
          -f --force switch : Do not ask first
        volume : COMMAND : Where containers keep what must outlive them
        volume create : [OPTIONS] [VOLUME] : Make a volume on this node
          --availability string {active|pause|drain} =active : Of a cluster volume: may it be used
          -d --driver string =local : Who keeps the files
          --group string : Of a cluster volume: the group that it can stand in for
          --label list : A label, as key=value
          --limit-bytes bytes : Of a cluster volume: how large it may be
          --name string
          -o --opt map {type=|device=|o=} =map[] : A setting of the driver
          --required-bytes bytes : Of a cluster volume: how large it must be
          --scope string {single|multi} =single : Of a cluster volume: one node or several
          --secret map {<secret>} =map[] : Of a cluster volume: a secret for the driver
          --sharing string {none|readonly|onewriter|all} =none : Of a cluster volume: who may write
          --topology-preferred list : Of a cluster volume: where it would best be
          --topology-required list : Of a cluster volume: from where it must be reached
          --type string {mount|block} =block : Of a cluster volume: folder or block device
        volume ls/list : [OPTIONS] : Show the volumes of this node
          --cluster switch : Show the cluster volumes instead
          -f --filter filter {name=<volume>|driver=|label=|dangling=true/false} \
        : Only volumes of which this is true
          --format string {json|table|...} : Print in this form: json, table, or a Go template
          -q --quiet switch : Show names and nothing else
        volume inspect : [OPTIONS] VOLUME [VOLUME...] : Show everything that is known of volumes
          -f --format string {json} : Print in this form: json, or a Go template
        volume rm/remove : [OPTIONS] VOLUME [VOLUME...] : Drop volumes that no container has
          -f --force switch : Say nothing of volumes that are not there
        volume prune : [OPTIONS] : Drop the volumes that no container has
          -a --all switch : Also those that were given a name
          --filter filter {label=|label!=|all=true/false} : Only volumes of which this is true
          -f --force switch : Do not ask first
        """

    static let containers = """
        container : COMMAND : What runs on this node
        container ls/list/ps, ps : [OPTIONS] : Show the containers of this node
          -a --all switch : Also those that have ended
          -f --filter filter {name=<container>|id=|label=|status=created/running/paused/exited/dead\
        |health=healthy/unhealthy/starting/none|exited=|ancestor=<image>|network=<network>\
        |volume=<volume>|publish=|expose=|before=<container>|since=<container>|is-task=true/false} \
        : Only containers of which this is true
          --format string {json|table|...} : Print in this form: json, table, or a Go template
          -n --last int =-1 : The newest ones, this many, ended or not
          -l --latest switch : The newest one, ended or not
          --no-trunc switch : Show long texts in full
          -q --quiet switch : Show ids and nothing else
          -s --size switch : Show how much room they take
        container logs, logs : [OPTIONS] CONTAINER : Show what a container has printed
          --details switch : Show the extra attributes of the log driver
          -f --follow switch : Stay, and show new lines as they come
          --since string : Only lines after a time, or of the last while, such as 10m
          -n --tail string =all : How many of the last lines to show
          -t --timestamps switch : Put the time before each line
          --until string : Only lines before a time
        container exec, exec : [OPTIONS] CONTAINER COMMAND [ARG...] : Run a command in a container
          -d --detach switch : Leave it running, and come back at once
          --detach-keys string : The keys that leave it running, if not ctrl-p ctrl-q
          -e --env list : An environment variable, as NAME=value
          --env-file list {<file>} : Take environment variables from a file
          -i --interactive switch : Pass on what is typed
          --privileged switch : Let the command do everything on the node
          -t --tty switch : Give the command a terminal
          -u --user string : Who runs the command: a name or number, and a group after a colon
          -w --workdir string : The folder that the command starts in
        container inspect : [OPTIONS] CONTAINER [CONTAINER...] : Show everything known of containers
          -f --format string {json} : Print in this form: json, or a Go template
          -s --size switch : Add how much room they take
        container rm/remove, rm : [OPTIONS] CONTAINER [CONTAINER...] : Drop containers
          -f --force switch : Kill those that still run
          -l --link switch : Drop a link between containers, not a container
          -v --volumes switch : Drop the volumes without a name, too
        container stop, stop : [OPTIONS] CONTAINER [CONTAINER...] : Ask containers to end
          -s --signal string {SIGTERM|SIGINT|SIGQUIT|SIGKILL|...} : What asks them to end
          -t --timeout int : Seconds to wait until they are killed
          --time int
        container kill, kill : [OPTIONS] CONTAINER [CONTAINER...] : End containers at once
          -s --signal string {SIGKILL|SIGTERM|SIGINT|SIGQUIT|SIGHUP|SIGUSR1|...} : Send this instead
        image : COMMAND : What containers are made of
        image ls/list, images : [OPTIONS] [REPOSITORY[:TAG]] : Show the images of this node
          -a --all switch : Also the layers in between
          --digests switch : Show the digests
          -f --filter filter {reference=<image>|label=|dangling=true/false|before=<image>\
        |since=<image>|until=} : Only images of which this is true
          --format string {json|table|...} : Print in this form: json, table, or a Go template
          --no-trunc switch : Show long texts in full
          -q --quiet switch : Show ids and nothing else
          --tree switch : Show the platforms of each image below it
        image inspect : [OPTIONS] IMAGE [IMAGE...] : Show everything that is known of images
          -f --format string {json} : Print in this form: json, or a Go template
          --platform string {linux/amd64|linux/arm64|...} : Which one, if there are several
        image pull, pull : [OPTIONS] NAME[:TAG|@DIGEST] : Fetch an image to this node
          -a --all-tags switch : All tags of the repository
          --disable-content-trust switch =true : Do not ask who signed it
          --platform string {linux/amd64|linux/arm64|...} : Which one, if there are several
          -q --quiet switch : Say nothing of the progress
        image rm/remove, rmi : [OPTIONS] IMAGE [IMAGE...] : Drop images
          -f --force switch : Even if containers are made of them
          --no-prune switch : Keep the layers below that have no tag
          --platform strings {linux/amd64|linux/arm64|...} : Drop this platform of the image alone
        inspect : [OPTIONS] NAME|ID [NAME|ID...] : Show everything known of things of any kind
          -f --format string {json} : Print in this form: json, or a Go template
          -s --size switch : Of containers: add how much room they take
          --type string {config|container|image|network|node|plugin|secret|service|task|volume} \
        : Look for things of this kind alone
        system : COMMAND : The engine of this node
        info, system info : [OPTIONS] : Show what this node is, and its part in the swarm
          -f --format string {json} : Print in this form: json, or a Go template
        version : [OPTIONS] : Show the versions of client and engine
          -f --format string {json} : Print in this form: json, or a Go template
        """

    /// What docker has and this grammar has not, by group; `docker` stands for none.
    static let elsewhere = """
        docker : run create start restart pause unpause attach commit cp diff events export \
        history load import login logout port push rename save search stats tag top update wait \
        build bake buildx builder checkpoint context manifest plugin trust
        container : run create start restart pause unpause attach commit cp diff export port prune \
        rename stats top update wait
        image : build history import load prune push save tag
        system : df events prune dial-stdio
        volume : update
        """
}
